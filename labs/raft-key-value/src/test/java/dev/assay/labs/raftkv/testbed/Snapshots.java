package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.simulator.PlainValues;

/** Takes snapshots of a machine as a replica's context does. */
public final class Snapshots {
    private Snapshots() {}

    /** A copy of the machine's snapshot, whose collections cannot be changed. */
    public static Record of(StateMachine<?, ?> machine) {
        Record snapshot = machine.snapshot();
        Require.that("API", snapshot != null, "The machine's snapshot is null.");
        return PlainValues.copy(snapshot, "the network");
    }
}
