package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import java.util.HashMap;
import java.util.Map;

/** Stores strings by key, each with a version. It knows nothing about Raft. */
final class KeyValueMachine implements StateMachine<KeyCommand, KeyAnswer> {
    // BEGIN SOLUTION
    // STUB: // TODO Add a field for the keys with their values and versions, and declare a record for snapshots.
    private record Contents(Map<String, Versioned<String>> values) {}

    private final Map<String, Versioned<String>> values = new HashMap<>();
    // END SOLUTION

    @Override
    public KeyAnswer apply(KeyCommand command) {
        // BEGIN SOLUTION
        // STUB: // TODO Execute the Get or Put, and return the key's version and value afterwards. A Put writes only if
        // STUB: // it has exactly the key's version.
        // STUB: throw new UnsupportedOperationException("KeyValueMachine.apply");
        Versioned<String> current = values.getOrDefault(command.key(), new Versioned<>(0, ""));
        if (command instanceof KeyCommand.Put put && put.version() == current.version()) {
            Versioned<String> next = new Versioned<>(current.version() + 1, put.value());
            values.put(put.key(), next);
            return new KeyAnswer(next, true);
        }
        return new KeyAnswer(current, false);
        // END SOLUTION
    }

    @Override
    public Record snapshot() {
        // BEGIN SOLUTION
        // STUB: // TODO Return your snapshot record, with the value and version of every key that was written.
        // STUB: throw new UnsupportedOperationException("KeyValueMachine.snapshot");
        return new Contents(new HashMap<>(values));
        // END SOLUTION
    }

    @Override
    public void restore(Record snapshot) {
        // BEGIN SOLUTION
        // STUB: // TODO Replace the whole state with the snapshot's. Copy its collections, because they are
        // STUB: // unmodifiable.
        // STUB: throw new UnsupportedOperationException("KeyValueMachine.restore");
        values.clear();
        values.putAll(((Contents) snapshot).values());
        // END SOLUTION
    }
}
