package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.function.Consumer;

/** Pauses a reader and a writer of two shards at each call, in every {@link StartingState}. */
public final class StateSweeps {
    private final CallSweep sweep;
    private final int shard;
    private final String[] keys;

    /** The schedule chooses the shards. */
    public StateSweeps(Schedule schedule, TransactionsSolution solution) {
        sweep = new CallSweep(schedule, Deployment.of(solution), 0, 10);
        shard = schedule.stream("shards").nextInt(Shards.COUNT - 1);
        keys = new String[] {keyIn(shard, 0), keyIn(shard + 1, 0)};
    }

    /** A rival writes the keys during the pause. States with other faults are left out. */
    public void overtake() {
        run(StartingState.with(Trouble.PAUSES), this::runRival);
    }

    /** Before the rival writes, each shard visits the other's group, and new replicas take over. */
    public void handOver() {
        run(StartingState.with(Trouble.values()), system -> {
            ShardedGroups groups = system.groups();
            List<Integer> owners = groups.owners();
            int requests = groups.requestCount();
            groups.move(shard, owners.get(shard + 1));
            groups.move(shard + 1, owners.get(shard));
            groups.replaceReplicas();
            runRival(system);
            groups.moveTo(owners);
            groups.repeat(0, requests);
        });
    }

    private void runRival(TransactionSystem system) {
        system.client("rival").run(update("blue", keys));
    }

    private void run(List<StartingState> states, Consumer<TransactionSystem> duringPause) {
        for (StartingState state : states) {
            for (Program program : List.of(get(keys), update("red", keys))) {
                sweep.run(state.before("teller", keys, (system, call) -> {
                    Execution paused = system.client("teller").begin(program);
                    paused.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
                    duringPause.accept(system);
                    return paused;
                }));
            }
        }
    }
}
