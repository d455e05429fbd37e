package keyvalue;

import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;
import java.util.HashMap;
import java.util.Map;

/** The server: each key has a value and a version. */
final class VersionedStore implements KeyValueServer {
    private final Map<String, Versioned<String>> values = new HashMap<>();

    @Override
    public Versioned<String> get(String key) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the key's value and version. A key that was never written has version 0 and "".
        // STUB: throw new UnsupportedOperationException("VersionedStore.get");
        return values.getOrDefault(key, new Versioned<>(0, ""));
        // END SOLUTION
    }

    @Override
    public boolean put(String key, String value, long version) {
        // BEGIN SOLUTION
        // STUB: // TODO If the key has this version, store the value with the next version and return true.
        // STUB: // Otherwise, change nothing and return false.
        // STUB: throw new UnsupportedOperationException("VersionedStore.put");
        if (get(key).version() != version) {
            return false;
        }
        values.put(key, new Versioned<>(version + 1, value));
        return true;
        // END SOLUTION
    }
}
