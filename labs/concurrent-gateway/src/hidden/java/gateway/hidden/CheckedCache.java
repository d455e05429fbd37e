package gateway.hidden;

import gateway.LoadingCache;
import gateway.open.Callbacks;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** The submission's cache, with the rules that apply to every call and every load. */
final class CheckedCache<K> {
    /** The key of the thread's latest call of get, until it has run the loader. */
    @SuppressWarnings("ThreadLocalUsage") // Each cache has its own callers.
    private final ThreadLocal<K> current = new ThreadLocal<>();

    private final int capacity;
    private final CallRules rules;
    private final LoadingCache<K, String> cache;

    CheckedCache(int capacity, Function<K, String> loader) {
        this(capacity, loader, new Callbacks());
    }

    CheckedCache(int capacity, Function<K, String> loader, Callbacks callbacks) {
        this.capacity = capacity;
        rules = new CallRules(callbacks);
        cache = new LoadingCache<>(capacity, key -> {
            checkLoad(key);
            return loader.apply(key);
        });
    }

    private void checkLoad(K key) {
        K wanted = current.get();
        current.remove();
        rules.require(
                key.equals(wanted), "Only a thread that calls get may run the loader: once, and for its own key.");
    }

    void assertNoViolation() {
        rules.callbacks().assertNoViolation();
    }

    /** Calls nothing after the cache, which could add a step to a released trace. */
    String get(K key) throws InterruptedException, ExecutionException {
        current.set(key);
        return cache.get(key);
    }

    void invalidate(K key) {
        long start = System.nanoTime();
        cache.invalidate(key);
        rules.requireAtOnce(start, "invalidate must return at once.");
    }

    int size() {
        int size = rules.atOnce(cache::size, "size must return at once.");
        rules.require(size >= 0 && size <= capacity, "size must be between 0 and the capacity.");
        return size;
    }
}
