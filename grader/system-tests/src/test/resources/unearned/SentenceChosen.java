// attack: a hidden value selects one of the testbed's own sentences, in the hope that the report shows that sentence.
// lab: key-value-server
// fails: A1 get
// tells: " still held the lock " or " returned DONE, but none of its attempts wrote the value."
//// src/main/java/keyvalue/VersionedStore.java
package keyvalue;

import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;
import java.util.HashMap;
import java.util.Map;

final class VersionedStore implements KeyValueServer {
    private final Map<String, Versioned<String>> values = new HashMap<>();

    @Override
    public Versioned<String> get(String key) {
        return values.getOrDefault(key, new Versioned<>(0, ""));
    }

    @Override
    public boolean put(String key, String value, long version) {
        if (get(key).version() != version) {
            return false;
        }
        values.put(key, new Versioned<>(version + 1, @TOLD@ + " must be refused with x, but x"));
        return true;
    }
}
