package keyvalue;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.Lock;

/** A lock in the store. Its key's value names the holder, and is empty while the lock is free. */
final class StoreLock implements Lock {
    private static final String FREE = "";
    /** The pause between two polls. */
    private static final long PAUSE_MILLIS = 50;

    private final KeyValues store;
    private final String key;
    private final Time time;
    private final Ids ids;

    StoreLock(KeyValues store, String name, Time time, Ids ids) {
        this.store = store;
        this.key = name;
        this.time = time;
        this.ids = ids;
    }

    @Override
    public void acquire() {
        // TODO Poll the key until the lock is free, then write a unique name from ids.next() into it.
        // Return only when you hold the lock. How do you find that out if the write returns MAYBE?
        throw new UnsupportedOperationException("StoreLock.acquire");
    }

    @Override
    public void release() {
        // TODO Write FREE to the key, over the version that the key had once you acquired the lock.
        throw new UnsupportedOperationException("StoreLock.release");
    }
}
