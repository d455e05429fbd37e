package dev.assay.labs.leaderboard.stress;

import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.function.Predicate;

/** Fails one kind of call for long enough to exhaust a retry limit or to overflow a backoff. */
final class Outage implements Faults {
    private static final int FAILURES = 70;
    private Faults current = Faults.none();
    private int failures;

    /** Runs the outage for at most two minutes, and returns whether 70 calls failed in that time. */
    boolean run(World world, Predicate<PortCall> calls, Fault fault) {
        failures = 0;
        current = call -> calls.test(call) ? fault : NONE;
        boolean isLong = world.runUntil(() -> failures >= FAILURES, 120_000);
        current = Faults.none();
        return isLong;
    }

    @Override
    public Fault at(PortCall call) {
        Fault fault = current.at(call);
        failures += fault instanceof Fault.None ? 0 : 1;
        return fault;
    }
}
