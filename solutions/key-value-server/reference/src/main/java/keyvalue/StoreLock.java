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
    // BEGIN SOLUTION
    /** The key's version since this client has the lock. */
    private long heldVersion;
    // END SOLUTION

    StoreLock(KeyValues store, String name, Time time, Ids ids) {
        this.store = store;
        this.key = name;
        this.time = time;
        this.ids = ids;
    }

    @Override
    public void acquire() {
        // BEGIN SOLUTION
        // STUB: // TODO Poll the key until the lock is free, then write a unique holder id from ids.next() into it.
        // STUB: // Return only when you hold the lock. How do you find that out if the write returns MAYBE?
        // STUB: throw new UnsupportedOperationException("StoreLock.acquire");
        String me = ids.next();
        while (true) {
            Versioned<String> lock = store.get(key);
            if (lock.value().equals(me)) {
                heldVersion = lock.version();
                return;
            }
            if (!lock.value().equals(FREE)) {
                time.sleep(PAUSE_MILLIS);
            } else if (store.put(key, me, lock.version()) == PutResult.DONE) {
                heldVersion = lock.version() + 1;
                return;
            }
        }
        // END SOLUTION
    }

    @Override
    public void release() {
        // BEGIN SOLUTION
        // STUB: // TODO Write FREE to the key, over the version that the key had once you acquired the lock.
        // STUB: // Keep that version in a field.
        // STUB: throw new UnsupportedOperationException("StoreLock.release");
        // Only the holder writes this version over, so whatever the answer is, the lock is free now.
        store.put(key, FREE, heldVersion);
        // END SOLUTION
    }
}
