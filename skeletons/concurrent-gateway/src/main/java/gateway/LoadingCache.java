package gateway;

import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * A thread-safe cache that loads missing values. Concurrent misses of one key share one load. A slow load delays no call
 * except a {@code get} that shares it.
 *
 * <p>When a new value would exceed the capacity, the least recently used value is evicted. A value is used when it is stored,
 * and when {@code get} finds it. A load in progress takes no room and is never evicted.
 *
 * <p>Conventions: {@code get} wraps the loader's exception exactly once, also in the thread that ran the loader.
 */
public final class LoadingCache<K, V> {
    /**
     * Creates an empty cache.
     *
     * @param capacity how many values it stores at most, at least 1
     * @param loader computes a value, which is never null; it may be slow, and may throw a {@code RuntimeException}
     */
    public LoadingCache(int capacity, Function<K, V> loader) {
        // TODO Store the arguments in fields. Add fields for the values, in order of use, and the loads in
        // progress.
    }

    /**
     * Returns the value of a key. If it is neither stored nor being loaded, the calling thread runs the loader.
     *
     * @throws ExecutionException in every call that shares a failed load, with the loader's exception as its cause. A failure
     *     is not cached, so the next call loads again.
     * @throws InterruptedException if the thread is interrupted while it waits for another thread's load, which continues
     */
    public V get(K key) throws InterruptedException, ExecutionException {
        // TODO Return the stored value, wait for a load in progress, or run the loader and store its value.
        // Hold no lock while you load or wait. What if the key is invalidated during the load?
        throw new UnsupportedOperationException("LoadingCache.get");
    }

    /**
     * Forgets a key. A load of it that is in progress still answers the calls that already share it, but its value is not
     * stored, and a later {@code get} starts a new load.
     */
    public void invalidate(K key) {
        // TODO Remove the key's value, and make sure that a load in progress does not store its result.
        throw new UnsupportedOperationException("LoadingCache.invalidate");
    }

    /** The number of stored values. It never exceeds the capacity. */
    public int size() {
        // TODO Return the number of stored values, without loads in progress. This read needs the lock too.
        throw new UnsupportedOperationException("LoadingCache.size");
    }
}
