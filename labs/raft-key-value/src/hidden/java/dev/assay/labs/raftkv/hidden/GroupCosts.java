package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.Costs;
import dev.assay.labs.raftkv.testbed.KeyValueWorkload;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.simulator.Schedule;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a group may cost in disk, time and memory, and what it owes to clients of a leader that is cut off. */
@Part(id = "D", title = "Logs, time and memory")
final class GroupCosts {
    private static final int ONE_WAY_MILLIS = 5;

    /** Every test of this part judges how often snapshots are taken, except in the replay of an older trace. */
    private static <C, A> ReplicaGroup<C, A> judged(ReplicaGroup<C, A> group, Schedule schedule) {
        return schedule.isRevised("snapshots in every test of costs") ? group.judgeSnapshots() : group;
    }

    @Test
    @Check(id = "D1", title = "A server misses a hundred commands, then all restart", points = 5)
    void absent(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group().judgeSnapshotCosts();
            int leader = group.boot();
            group.execute(leader, new Put("y", "early", 0));
            group.network().isolate((leader + 1) % 3);
            for (int command = 0; command < 100; command++) {
                group.execute(leader, command < 60 ? new Put("x", "v" + command, command) : new Get("x"));
            }
            group.settle(new Put("x", "last", 60));
            IntStream.range(0, 3).forEach(group.world()::crash);
            workload.finish();
        });
    }

    @Test
    @Check(
            id = "D2",
            title = "A command takes one round trip, and an idle log does not grow",
            points = 3,
            hint = "Submit each command as soon as it arrives, as a single entry.",
            hintFor = {"speed"})
    void speed(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = judged(RunningTotal.group(solution, schedule), schedule);
            Costs.requireSpeed(group, ONE_WAY_MILLIS, Plus::new);
            // Even the longest tolerated interval must lead to a snapshot.
            if (schedule.includes("late snapshot")) {
                int leader = group.awaitLeader();
                for (int number = 1; number <= 30; number++) {
                    group.execute(leader, new Plus(number));
                }
            }
        });
    }

    @Test
    @Check(id = "D3", title = "A replaced leader that still thinks it leads gets a hundred requests", points = 5)
    void stale(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 5, schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = judged(workload.group(), schedule);
            int old = group.boot();
            group.execute(old, new Put("x", "old", 0));
            group.execute(old, new Get("x"));
            group.execute(group.replaceLeader(old), new Put("x", "new", 1));
            for (int client = 1; client <= 100; client++) {
                group.ask(old, client, client % 2 == 1 ? new Get("x") : new Put("x", "newer", 2));
            }
            group.world().runFor(1_000);
            workload.finish();
        });
    }

    @Test
    @Check(
            id = "D4",
            title = "Replicas and their snapshots do not grow with the number of requests",
            points = 3,
            hint = "Forget a request once you have replied to it, and an entry once you have executed it.",
            hintFor = {"size"})
    @AlsoRuns(stress = "KeyValueStress#replicas", schedules = 8, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#store", schedules = 3, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#costsAcrossTerms", schedules = 1, submitted = "replica")
    @AlsoRuns(stress = "KeyValueStress#costsAfterBursts", schedules = 1, submitted = "replica")
    void memory(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Costs.requireBoundedMemory(judged(RunningTotal.group(solution, schedule), schedule), Plus::new);
        });
    }
}
