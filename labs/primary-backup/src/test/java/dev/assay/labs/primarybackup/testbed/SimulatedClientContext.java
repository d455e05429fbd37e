package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.ClientContext;
import dev.assay.simulator.Machine;
import dev.assay.simulator.NodeContext;

/** A client's context. Monitors learn of a completed operation as an effect. */
final class SimulatedClientContext extends NodeContext<Record> implements ClientContext {
    SimulatedClientContext(Machine<Record> machine) {
        super(machine);
    }

    @Override
    public void complete(String value) {
        effect(new TraceEntry.Completed(value), () -> {});
    }
}
