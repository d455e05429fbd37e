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
        // TODO Return the key's value and version. A key that was never written has version 0 and "".
        throw new UnsupportedOperationException("VersionedStore.get");
    }

    @Override
    public boolean put(String key, String value, long version) {
        // TODO If the key has this version, store the value with the next version and return true.
        // Otherwise, change nothing and return false.
        throw new UnsupportedOperationException("VersionedStore.put");
    }
}
