package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Copy;
import dev.assay.labs.transactions.Program.Swap;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionClient;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions that compete for keys, while coordinators pause. */
@Part(id = "B", title = "Isolation")
final class IsolationChecks {
    private static final Fault LONGER_PAUSE = new Fault.Pause(300_000);
    private static final Fault LONGEST_PAUSE = new Fault.Pause(600_000);

    @Test
    @Check(
            id = "B1",
            title = "A coordinator pauses at each call in turn, while another client uses its keys",
            points = 10,
            hint = "Every key that is read or written stays locked until the decision, and each reader holds its"
                    + " own lock. A coordinator that has lost a lock must follow the recorded abort, and read all"
                    + " keys again in a new attempt.",
            hintFor = "serializable")
    void pausedVictim(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES, Trouble.PAUSES);
            for (Conflict conflict : Conflict.all(schedule, solution)) {
                conflict.sweep(sweeps, TransactionSystem.LONG_PAUSE, conflict::runRivalsInTime);
            }
            Conflict swaps = Conflict.readDuringSwaps(schedule, solution);
            swaps.betweenCalls(schedule, swaps::runRivals);
        });
    }

    @Test
    @Check(
            id = "B2",
            title = "A paused coordinator resumes after its client has retried and moved on",
            points = 5,
            keeps = "It replaces a coordinator at every call; F1 does so by chance.",
            hint = "A shard must refuse a number below the client's latest one, even if that later transaction"
                    + " was aborted. The old coordinator must not take over the later transaction's attempt.",
            hintFor = "serializable")
    void supersededVictim(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES);
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                conflict.sweep(sweeps, TransactionSystem.LONG_PAUSE, system -> {
                    Conflict.retry(system);
                    conflict.runNext(system);
                    conflict.runRivals(system);
                });
            }
            Conflict conflict = Conflict.twoShards(schedule, solution);
            conflict.sweep(sweeps, TransactionSystem.LONG_PAUSE, system -> {
                Conflict.retry(system);
                conflict.runRivals(system);
            });
            conflict.sweepPairs(sweeps, TransactionSystem.LONG_PAUSE, (system, _, call) -> {
                Conflict.retry(system);
                Execution next =
                        Conflict.victimClient(system).begin(conflict.rivals().getFirst());
                return next.failAt(call, LONGER_PAUSE).awaitFault();
            });
            // The old coordinator starts only after the client's next transaction has been aborted.
            conflict.sweep(sweeps, (system, call) -> {
                conflict.strike(system, 0, TransactionSystem.LONG_PAUSE);
                Conflict.retry(system);
                Execution next = Conflict.victimClient(system).begin(conflict.victim());
                next.failAt(call, new Fault.CrashAfter()).awaitFault();
                conflict.runRivals(system);
                return next;
            });
        });
    }

    @Test
    @Check(id = "B3", title = "Clients and coordinators that start at the same instant all make progress", points = 4)
    void lockstep(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Whether retries fall into step depends on the ratio of a solution's pauses to the duration of a call.
            for (int callMillis : List.of(10, 20, 40)) {
                Deployment deployment =
                        Deployment.of(solution).withLatency(Latency.millis(callMillis / 2, callMillis / 2));
                schedule.trial()
                        .runCase(() -> TransactionSystem.run(schedule, deployment, system -> {
                            competeForTwoKeys(system);
                            retryEarly(system, callMillis);
                        }));
            }
        });
    }

    private static void competeForTwoKeys(TransactionSystem system) {
        List<Program> programs = List.of(
                new Swap("a", "b"),
                new Swap("b", "a"),
                new Copy("a", "b"),
                new Copy("b", "a"),
                update("red", "a", "b"));
        system.client("setup").run(put("blue", "a", "b"));
        for (int round = 0; round < programs.size(); round++) {
            for (int count : List.of(2, 4)) {
                for (int i = 0; i < count; i++) {
                    system.client("client" + i).begin(programs.get((round + i) % programs.size()));
                }
                system.awaitAll();
            }
        }
    }

    private static void retryEarly(TransactionSystem system, int callMillis) {
        for (int delayMillis = 0; delayMillis <= 5 * callMillis; delayMillis += callMillis / 2) {
            TransactionClient impatient = system.client("impatient");
            impatient.begin(update("green", "a", "b", "c"));
            system.world().runFor(delayMillis);
            impatient.retry();
            system.awaitAll();
        }
    }

    @Test
    @Check(
            id = "B4",
            title = "Two competing coordinators pause at each pair of calls",
            points = 3,
            keeps = "It is the only test that pauses a coordinator while it cleans up after another one.",
            hint = "The holder of a lock can commit between any two calls of a coordinator that cleans up."
                    + " Propose the abort first, and then release the lock according to the decision that the shard"
                    + " returns.",
            hintFor = "serializable")
    @AlsoRuns(stress = "TransactionsStress#repeatedAborts", schedules = 1)
    @AlsoRuns(stress = "TransactionsStress#overtakenInStates", schedules = 1)
    void bothPaused(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.PAUSES);
            Conflict conflict = Conflict.twoShards(schedule, solution);
            conflict.sweepPairs(sweeps, TransactionSystem.LONG_PAUSE, (system, _, call) -> {
                Execution rival = system.client("rival").begin(conflict.rivals().getFirst());
                return rival.failAt(call, LONGER_PAUSE).awaitFault();
            });
            // The victim makes just one more call, so the rival resumes before the victim has released its locks.
            conflict.sweepPairs(sweeps, TransactionSystem.LONG_PAUSE, (system, victim, call) -> {
                victim.failAt(victim.calls(), LONGEST_PAUSE);
                Execution rival = system.client("rival")
                        .begin(update("blue", conflict.keys().getLast()));
                return rival.failAt(call, LONGER_PAUSE).awaitFault();
            });
        });
    }
}
