package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;

/** Stores strings by key, each with a version. It knows nothing about Raft. */
final class KeyValueMachine implements StateMachine<KeyCommand, KeyAnswer> {
    // TODO The state, and a record for its snapshots.

    @Override
    public KeyAnswer apply(KeyCommand command) {
        // TODO A command is a KeyCommand.Get or a KeyCommand.Put.
        throw new UnsupportedOperationException("KeyValueMachine.apply");
    }

    @Override
    public Record snapshot() {
        // TODO What do later answers depend on?
        throw new UnsupportedOperationException("KeyValueMachine.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO The snapshot's collections cannot be changed.
        throw new UnsupportedOperationException("KeyValueMachine.restore");
    }
}
