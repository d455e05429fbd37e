package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.ClerkBench;
import dev.assay.labs.raftkv.testbed.StartingState;
import dev.assay.labs.raftkv.testbed.TryOutcome;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Clerks of the submission, on servers that the test plays with the reference's machine. */
@Part(id = "E", title = "The clerk")
final class ClerkScenes {
    private static final List<TryOutcome> FAILURES =
            Arrays.stream(TryOutcome.values()).filter(outcome -> outcome != TryOutcome.DONE).toList();

    private static StateMachine<KeyCommand, KeyAnswer> machine() {
        return Submission.reference(RaftKeyValueSolution.class).keyValues();
    }

    @Test
    @Check(
            id = "E1",
            title = "Each server leads in turn",
            points = 4,
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"})
    void turns(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> List.of(1, 4, 7).forEach(size -> Explorer.tryOne(schedule, () -> {
            ClerkBench bench = new ClerkBench(solution, machine(), size, schedule);
            bench.client("clerk", clerk -> {
                for (int turn = 0; turn < 2 * size; turn++) {
                    bench.leader(size - 1 - turn % size, TryOutcome.ELSEWHERE);
                    if (turn % 2 == 0) {
                        clerk.get("k");
                    }
                    clerk.put("k", "refused", turn + 1);
                    clerk.put("k", "v" + turn, turn);
                    clerk.get("k");
                }
            });
            bench.finish();
        })));
    }

    @Test
    @Check(
            id = "E2",
            title = "Two attempts fail in every possible way while another client writes",
            points = 5,
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"})
    void doubts(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (TryOutcome first : FAILURES) {
                for (TryOutcome second : FAILURES) {
                    Explorer.tryOne(schedule, () -> failTwice(solution, schedule, first, second));
                }
            }
        });
    }

    /** With two servers the failures fill a round, so a doubt has to outlast the pause. */
    private static void failTwice(RaftKeyValueSolution solution, Schedule schedule, TryOutcome one, TryOutcome two) {
        StateMachine<KeyCommand, KeyAnswer> machine = machine();
        ClerkBench bench = new ClerkBench(solution, machine, 2, schedule)
                .startingFrom(StartingState.draw(schedule, FAILURES.indexOf(one), FAILURES.indexOf(two)));
        bench.client("clerk", clerk -> {
            bench.nextTries(one, two);
            clerk.put("alone", "mine", 0);
            clerk.put("alone", "refused", 0);

            bench.nextTries(one, two);
            clerk.get("alone");
            clerk.put("alone", "refused", 0);

            bench.rivalPuts(new Put("equal", "mine", 0));
            bench.nextTries(one, two);
            clerk.put("equal", "mine", 0);

            Deque<TryOutcome> left = new ArrayDeque<>(List.of(one, two));
            bench.script(server -> {
                if (!left.isEmpty()) {
                    return left.remove();
                }
                bench.rivalPuts(new Put("replaced", "theirs", 1));
                return TryOutcome.DONE;
            });
            clerk.put("replaced", "mine", 0);

            bench.nextTries(one, two);
            clerk.put("ahead", "mine", 1);
            bench.rivalPuts(new Put("ahead", "theirs", 0));
        });
        bench.finish();
    }

    @Test
    @Check(id = "E3", title = "There is no leader for a long time, and then a different server leads", points = 3)
    @AlsoRuns(stress = "KeyValueStress#serverOutages", schedules = 1, submitted = "clerk")
    void outage(RaftKeyValueSolution solution, Schedules schedules) {
        List<TryOutcome> failures = List.of(
                TryOutcome.ELSEWHERE, TryOutcome.UNAVAILABLE, TryOutcome.UNKNOWN_DROPPED, TryOutcome.SILENT_DROPPED);
        schedules.forEach(schedule -> failures.forEach(failure -> Explorer.tryOne(schedule, () -> {
            ClerkBench bench = new ClerkBench(solution, machine(), 3, schedule)
                    .startingFrom(StartingState.draw(schedule, failures.indexOf(failure)));
            bench.client("clerk", clerk -> {
                bench.script(electing(2, failure));
                clerk.put("k", "one", 0);
                bench.script(electing(1, failure));
                clerk.get("k");
            });
            bench.finish();
        })));
    }

    private static IntFunction<TryOutcome> electing(int leader, TryOutcome failure) {
        int[] tries = {0};
        return server -> ++tries[0] > 320 && server == leader ? TryOutcome.DONE : failure;
    }

    @Test
    @Check(
            id = "E4",
            title = "Four clerks, one key, and leaders that come and go",
            points = 2,
            schedules = 10,
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"},
            keeps = "It meets longer runs of different failures than the scenes have.")
    @AlsoRuns(stress = "KeyValueStress#clerks", schedules = 15, submitted = "clerk")
    void rivals(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClerkBench bench = new ClerkBench(solution, machine(), 5, schedule)
                    .startingFrom(StartingState.draw(schedule));
            RandomStream random = schedule.stream("tries");
            bench.script(server ->
                    random.nextInt(2) == 0 ? TryOutcome.DONE : FAILURES.get(random.nextInt(FAILURES.size())));
            for (String name : List.of("a", "b", "c", "d")) {
                bench.client(name, clerk -> {
                    for (int round = 0; round < 8; round++) {
                        clerk.put("k", "v" + round % 2, clerk.get("k").version());
                    }
                });
            }
            bench.finish();
        });
    }
}
