package gateway;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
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
    // BEGIN SOLUTION
    private final int capacity;
    private final Function<K, V> loader;
    private final LinkedHashMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<K, FutureTask<V>> loads = new HashMap<>();

    private final class Load implements Callable<V> {
        private final FutureTask<V> result = new FutureTask<>(this);
        private final K key;

        Load(K key) {
            this.key = key;
        }

        @Override
        public V call() {
            V value = null;
            try {
                value = loader.apply(key);
                return value;
            } finally {
                finish(key, result, value);
            }
        }
    }

    private synchronized void finish(K key, FutureTask<V> load, V value) {
        if (loads.remove(key, load) && value != null) {
            values.put(key, value);
            if (values.size() > capacity) {
                values.pollFirstEntry();
            }
        }
    }
    // END SOLUTION

    /**
     * Creates an empty cache.
     *
     * @param capacity how many values it stores at most, at least 1
     * @param loader computes a value, which is never null; it may be slow, and may throw a {@code RuntimeException}
     */
    public LoadingCache(int capacity, Function<K, V> loader) {
        // BEGIN SOLUTION
        // STUB: // TODO Store the arguments in fields. Add fields for the values, in order of use, and the loads in
        // STUB: // progress.
        this.capacity = capacity;
        this.loader = loader;
        // END SOLUTION
    }

    /**
     * Returns the value of a key. If it is neither stored nor being loaded, the calling thread runs the loader.
     *
     * @throws ExecutionException in every call that shares a failed load, with the loader's exception as its cause. A failure
     *     is not cached, so the next call loads again.
     * @throws InterruptedException if the thread is interrupted while it waits for another thread's load, which continues
     */
    public V get(K key) throws InterruptedException, ExecutionException {
        // BEGIN SOLUTION
        // STUB: // TODO Return the stored value, wait for a load in progress, or run the loader and store its value.
        // STUB: // Hold no lock while you load or wait. What if the key is invalidated during the load?
        // STUB: throw new UnsupportedOperationException("LoadingCache.get");
        FutureTask<V> load;
        boolean isMine;
        synchronized (this) {
            V stored = values.get(key);
            if (stored != null) {
                return stored;
            }
            isMine = !loads.containsKey(key);
            load = loads.computeIfAbsent(key, missing -> new Load(missing).result);
        }
        if (isMine) {
            load.run();
        }
        return load.get();
        // END SOLUTION
    }

    /**
     * Forgets a key. A load of it that is in progress still answers the calls that already share it, but its value is not
     * stored, and a later {@code get} starts a new load.
     */
    public void invalidate(K key) {
        // BEGIN SOLUTION
        // STUB: // TODO Remove the key's value, and make sure that a load in progress does not store its result.
        // STUB: throw new UnsupportedOperationException("LoadingCache.invalidate");
        synchronized (this) {
            values.remove(key);
            loads.remove(key);
        }
        // END SOLUTION
    }

    /** The number of stored values. It never exceeds the capacity. */
    public int size() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of stored values, without loads in progress. This read needs the lock too.
        // STUB: throw new UnsupportedOperationException("LoadingCache.size");
        synchronized (this) {
            return values.size();
        }
        // END SOLUTION
    }
}
