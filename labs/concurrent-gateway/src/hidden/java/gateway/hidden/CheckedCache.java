package gateway.hidden;

import gateway.LoadingCache;
import gateway.open.Callbacks;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** The submission's cache, with the rules that apply to every call and every load. */
final class CheckedCache<K> {
    /** The key of the thread's call of get, until it has run the loader. */
    @SuppressWarnings("ThreadLocalUsage") // Each cache has its own callers.
    private final ThreadLocal<K> current = new ThreadLocal<>();

    private final int capacity;
    private final CallRules rules = new CallRules(new Callbacks());
    private final LoadingCache<K, String> cache;

    CheckedCache(int capacity, Function<K, String> loader) {
        this.capacity = capacity;
        cache = new LoadingCache<>(capacity, key -> {
            checkLoad(key);
            return loader.apply(key);
        });
    }

    private void checkLoad(K key) {
        K wanted = current.get();
        current.remove();
        if (!key.equals(wanted)) {
            throw rules.callbacks()
                    .violation("Only a thread that calls get may run the loader: once, and for its own key.");
        }
    }

    void assertNoViolation() {
        rules.callbacks().assertNoViolation();
    }

    String get(K key) throws InterruptedException, ExecutionException {
        current.set(key);
        try {
            return cache.get(key);
        } finally {
            current.remove();
        }
    }

    void invalidate(K key) {
        long start = System.nanoTime();
        cache.invalidate(key);
        rules.requireAtOnce(start, "invalidate must return at once.");
    }

    int size() {
        long start = System.nanoTime();
        int size = cache.size();
        rules.requireAtOnce(start, "size must return at once.");
        rules.require(size >= 0 && size <= capacity, "size must be between 0 and the capacity.");
        return size;
    }
}
