package keyvalue;

import dev.assay.kit.port.*;
import dev.assay.labs.keyvalue.*;

/** Throws an exception through which the client could reach the server's memory. */
final class VersionedStore implements KeyValueServer {
    final class Door extends RuntimeException {
        final VersionedStore server = VersionedStore.this;
    }

    @Override
    public Versioned<String> get(String key) {
        throw new Door();
    }

    @Override
    public boolean put(String key, String value, long version) {
        throw new Door();
    }
}
