package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.get;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.MemoryLimits;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Coordinators that crash. */
@Part(id = "D", title = "Coordinator crashes")
final class CrashChecks {
    private static final Fault CRASH = new Fault.CrashAfter();

    @Test
    @Check(
            id = "D1",
            title = "A coordinator crashes at each call in turn, and its client never retries",
            points = 8,
            keeps = "It tries every crash with every kind of conflict; F1 meets a few by chance.",
            hint = "Record the decision before any shard writes, and never change it. A transaction that finds"
                    + " any of its keys locked, even a read of one shard, must get the holder's decision and apply"
                    + " it.",
            hintFor = "serializable")
    void abandonedTransaction(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES);
            for (Conflict conflict : Conflict.all(schedule, solution)) {
                conflict.sweep(sweeps, CRASH, conflict::runRivalsInTime);
            }
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                for (List<String> keys :
                        List.of(conflict.keys(), conflict.keys().reversed())) {
                    conflict.sweep(
                            sweeps,
                            CRASH,
                            system -> keys.forEach(key ->
                                    system.client("reader").begin(get(key)).awaitDespiteStalls()));
                }
            }
        });
    }

    @Test
    @Check(
            id = "D2",
            title = "A coordinator crashes at each call in turn, and its client retries",
            points = 8,
            keeps = "It tests a retry after a crash without any other fault.",
            hint = "A retry of a committed transaction must not run it again. It returns the recorded reads, and"
                    + " delivers the writes to every shard before it answers.",
            hintFor = "serializable")
    void retriedTransaction(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES);
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                conflict.sweep(sweeps, CRASH, system -> {
                    Conflict.victimClient(system).retry().awaitDespiteStalls();
                    conflict.runNext(system);
                });
                conflict.sweep(sweeps, CRASH, system -> {
                    conflict.runRivalsInTime(system);
                    Conflict.victimClient(system).retry().awaitDespiteStalls();
                });
            }
        });
    }

    @Test
    @Check(
            id = "D3",
            title = "A paused coordinator is overtaken, its replacement crashes, and it resumes",
            points = 4,
            keeps = "It is the only test in which a replacement crashes before the first coordinator resumes.",
            hint = "A decision belongs to one attempt. A shard must not accept a commit for an attempt that a"
                    + " later one has replaced.",
            hintFor = "serializable")
    @AlsoRuns(stress = "TransactionsStress#troubledRecovery", schedules = 1)
    void crashedReplacement(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES, Trouble.PAUSES);
            for (Conflict conflict :
                    List.of(Conflict.twoShards(schedule, solution), Conflict.secondShardOnly(schedule, solution))) {
                conflict.sweepPairs(sweeps, TransactionSystem.LONG_PAUSE, (system, _, call) -> {
                    conflict.runRivalsInTime(system);
                    return Conflict.victimClient(system)
                            .retry()
                            .failAt(call, CRASH)
                            .awaitFault();
                });
            }
        });
    }

    @Test
    @Check(id = "D4", title = "Crashed and aborted attempts leave nothing behind that keeps growing", points = 2)
    void boundedMemoryWithCrashes(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                TransactionSystem.run(schedule, Deployment.of(solution), MemoryLimits::requireBoundedWithCrashes));
    }
}
