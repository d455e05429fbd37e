package dev.assay.labs.transactions.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.MemoryLimits;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.service.Fault;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** State that has to survive a move of its shard, or a restore from a snapshot. */
@Part(id = "E", title = "Moves and snapshots")
final class MoveChecks {
    /** Gives every shard another one of the groups 1 to 3. */
    private static void moveAll(TransactionSystem system) {
        List<Integer> owners = system.groups().owners();
        system.groups()
                .moveTo(IntStream.range(0, Shards.COUNT)
                        .mapToObj(shard -> 1 + (owners.get(shard) + shard % 2) % 3)
                        .toList());
    }

    private static void moveAwayAndBack(TransactionSystem system) {
        List<Integer> owners = system.groups().owners();
        moveAll(system);
        system.groups().moveTo(owners);
    }

    @Test
    @Check(
            id = "E1",
            title = "Shards move at each call of a transaction in turn",
            points = 6,
            keeps = "It tests moves without snapshots, and without groups that are switched off.",
            hint = "release must hand over the shard's values, locks, decisions and finished attempts, and adopt"
                    + " must use exactly that state. The old owner refuses every request for the shard, including"
                    + " those that write and unlock.",
            hintFor = "serializable")
    @AlsoRuns(stress = "TransactionsStress#partialMoves", schedules = 1)
    void movesAtEveryCall(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.values());
            for (Conflict conflict : Conflict.basic(schedule, solution)) {
                conflict.sweep(sweeps, new Fault.CrashAfter(), system -> {
                    moveAll(system);
                    conflict.runRivals(system);
                    system.groups().moveTo(conflict.deployment().owners());
                    Conflict.retry(system);
                });
                for (Fault fault : List.of(new Fault.Pause(100), new Fault.LostReply())) {
                    conflict.sweep(sweeps, fault, system -> {
                        moveAll(system);
                        system.awaitAll();
                        conflict.runNext(system);
                    });
                }
            }
            Conflict overlap = Conflict.overlap(schedule, solution);
            overlap.sweep(sweeps, TransactionSystem.LONG_PAUSE, system -> {
                moveAll(system);
                overlap.runRivals(system);
                system.groups().moveTo(overlap.deployment().owners());
            });
            Duplicates.afterwards(sweeps, overlap, MoveChecks::moveAwayAndBack);
            Duplicates.afterwards(sweeps, Conflict.blindWrites(schedule, solution), MoveChecks::moveAwayAndBack);
            Conflict swaps = Conflict.readDuringSwaps(schedule, solution);
            swaps.betweenCalls(schedule, system -> {
                swaps.runRivals(system);
                moveAwayAndBack(system);
            });
        });
    }

    @Test
    @Check(id = "E2", title = "Groups that have lost their shards free the memory, or are switched off", points = 2)
    @AlsoRuns(stress = "TransactionsStress#repeatedMoves", schedules = 1)
    void retiredGroups(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.FAILED_CALLS, Trouble.CRASHES, Trouble.MOVES);
            Conflict conflict = Conflict.overlap(schedule, solution);
            for (Fault fault : List.of(new Fault.CrashAfter(), new Fault.LostReply())) {
                conflict.sweep(sweeps, fault, system -> {
                    system.groups().moveTo(List.of(400, 500, 500, 400, 600, 600));
                    system.disconnect(List.of(1, 2, 3));
                    conflict.runRivals(system);
                });
            }
            int shard = schedule.stream("large shard").nextInt(Shards.COUNT);
            TransactionSystem.run(
                    schedule, conflict.deployment(), system -> MemoryLimits.requireFreedByRelease(system, shard));
            if (schedule.isRevised("more leaks")) {
                TransactionSystem.run(schedule, conflict.deployment(), MemoryLimits::requireBoundedWithMoves);
            }
        });
    }

    @Test
    @Check(
            id = "E3",
            title = "Replicas are restored from snapshots while keys are locked and shards move",
            points = 4,
            keeps = "It is the only test that restores a replica after every operation.")
    void restoredReplicas(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES, Trouble.MOVES);
            Stream<Conflict> conflicts = Stream.concat(
                    Stream.of(1, 2, 3).map(Conflict.twoShards(schedule, solution)::withSnapshots),
                    Conflict.shortcuts(schedule, solution).stream().map(one -> one.withSnapshots(3)));
            for (Conflict conflict : conflicts.toList()) {
                conflict.sweep(sweeps, new Fault.CrashAfter(), system -> {
                    conflict.runRivals(system);
                    int requests = system.groups().requestCount();
                    moveAll(system);
                    system.groups().repeat(0, requests);
                    Conflict.retry(system);
                    system.groups().moveTo(conflict.deployment().owners());
                    system.groups().repeat(0, requests);
                });
            }
        });
    }
}
