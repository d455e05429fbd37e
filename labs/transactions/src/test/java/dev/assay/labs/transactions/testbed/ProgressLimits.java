package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Program;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.List;

/** Scenarios for the time limits in the Javadoc of {@link Coordinator}. */
public final class ProgressLimits {
    private static final long OUTAGE_MILLIS = 60_000;

    private ProgressLimits() {}

    /**
     * Pauses a transaction on some shards at each of its calls. Meanwhile, transactions on other keys of each shard
     * must be fast, with only their own group reachable.
     */
    public static void requireIndependence(Schedule schedule, Deployment deployment, List<Integer> shards) {
        String[] keys = shards.stream().map(shard -> keyIn(shard, 0)).toArray(String[]::new);
        new CallSweep(schedule, deployment).run((system, call) -> {
            Execution paused = system.client("teller").begin(update("red", keys));
            paused.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
            for (int shard : shards) {
                int owner = deployment.owners().get(shard);
                system.disconnect(deployment.owners().stream()
                        .filter(group -> group != owner)
                        .toList());
                system.client("bystander" + shard)
                        .begin(update("blue", keyIn(shard, 1)))
                        .awaitUncontended();
            }
            system.disconnect(List.of());
            return paused;
        });
    }

    /**
     * Makes all calls of a transaction fail for a minute, and requires that it ends soon afterwards.
     *
     * @param fault how the calls fail
     * @param firstCall the first call that fails, counted from 0
     */
    public static Execution requireRecoveryFromOutage(
            TransactionSystem system, Program program, Fault fault, int firstCall) {
        system.setNetwork(call -> call.index() >= firstCall ? fault : Faults.NONE);
        Execution execution = system.client("teller").begin(program);
        system.world().runFor(OUTAGE_MILLIS);
        system.setNetwork(Faults.none());
        return execution.awaitDespiteStalls();
    }
}
