package music;

import dev.assay.labs.music.CacheEntry;
import dev.assay.labs.music.SegmentCache;
import java.util.Optional;

/** Keeps entries by path, up to a capacity. */
final class EdgeCache implements SegmentCache {
    private final long capacity;

    EdgeCache(long capacityBytes) {
        if (capacityBytes < 1) {
            throw new IllegalArgumentException("a capacity of " + capacityBytes);
        }
        this.capacity = capacityBytes;
    }

    @Override
    public Optional<CacheEntry> get(String path) {
        requireNotNull(path);
        // TODO Return the entry for this path if the cache has one, and record the use for your eviction
        // policy.
        throw new UnsupportedOperationException("EdgeCache.get");
    }

    @Override
    public void put(String path, CacheEntry entry) {
        requireNotNull(path);
        requireNotNull(entry);
        // TODO Remove the old entry for this path. Store the new one if it fits; otherwise evict entries to
        // make room, or refuse it. Should an entry that was requested only once displace a popular one?
        throw new UnsupportedOperationException("EdgeCache.put");
    }

    private static void requireNotNull(Object argument) {
        if (argument == null) {
            throw new IllegalArgumentException("a path or an entry is null");
        }
    }

    @Override
    public long usedBytes() {
        // TODO Return the total weight of the entries, without iterating over them.
        throw new UnsupportedOperationException("EdgeCache.usedBytes");
    }
}
