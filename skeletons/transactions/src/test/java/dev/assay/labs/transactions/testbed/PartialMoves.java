package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.List;

/** Three shards of a transaction share a group, and some of them leave it at each call in turn. */
public final class PartialMoves {
    private PartialMoves() {}

    /** Tries each shard as the only one that leaves, and as the only one that stays. */
    public static void run(Schedule schedule, TransactionsSolution solution) {
        Deployment oneGroup = Deployment.of(solution).withOwners(Collections.nCopies(Shards.COUNT, 1));
        CallSweep sweep = new CallSweep(schedule, oneGroup, 0, 12);
        Sweeps sweeps = new Sweeps(schedule, Trouble.values());
        int lowest = schedule.stream("shards").nextInt(Shards.COUNT - 2);
        List<Integer> shards = List.of(lowest, lowest + 1, lowest + 2);
        for (int single : shards) {
            List<Integer> others =
                    shards.stream().filter(shard -> shard != single).toList();
            for (List<Integer> leaving : List.of(List.of(single), others)) {
                sweeps.run(sweep, "teller", List.of(keys(shards, 0)), (system, call) -> {
                    TransactionClient client = system.client("teller");
                    Execution paused = client.begin(update("red", keys(shards, 0)));
                    paused.failAt(call, new Fault.Pause(100)).awaitFault();
                    leaving.forEach(shard -> system.groups().move(shard, 2));
                    paused.await();
                    // This replaces what the shards know about the client, so nobody can complete unfinished work.
                    client.run(update("next", keys(shards, 1)));
                    return paused;
                });
            }
        }
    }

    private static String[] keys(List<Integer> shards, int index) {
        return shards.stream().map(shard -> keyIn(shard, index)).toArray(String[]::new);
    }
}
