package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;

/** Stores strings by key, each with a version. It knows nothing about Raft. */
final class KeyValueMachine implements StateMachine<KeyCommand, KeyAnswer> {
    // TODO Add a field for the keys with their values and versions, and declare a record for snapshots.

    @Override
    public KeyAnswer apply(KeyCommand command) {
        // TODO Execute the Get or Put, and return the key's version and value afterwards. A Put writes only if
        // it has exactly the key's version.
        throw new UnsupportedOperationException("KeyValueMachine.apply");
    }

    @Override
    public Record snapshot() {
        // TODO Return your snapshot record, with the value and version of every key that was written.
        throw new UnsupportedOperationException("KeyValueMachine.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO Replace the whole state with the snapshot's. Copy its collections, because they are
        // unmodifiable.
        throw new UnsupportedOperationException("KeyValueMachine.restore");
    }
}
