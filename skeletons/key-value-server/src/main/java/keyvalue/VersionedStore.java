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
        // TODO Return the value and version, even for a key that was never written.
        throw new UnsupportedOperationException("VersionedStore.get");
    }

    @Override
    public boolean put(String key, String value, long version) {
        // TODO Write if the key has this version.
        throw new UnsupportedOperationException("VersionedStore.put");
    }
}
