package gateway.stress;

import gateway.LoadingCache;
import gateway.open.Callbacks;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** The submission's cache, with the rules that apply to every call and every load. */
public final class CheckedCache<K> {
    /** The key of the thread's latest call of get, until it has run the loader. */
    @SuppressWarnings("ThreadLocalUsage") // Each cache has its own callers.
    private final ThreadLocal<K> current = new ThreadLocal<>();

    private final int capacity;
    private final CallRules rules;
    private final LoadingCache<K, String> cache;

    public CheckedCache(int capacity, Function<K, String> loader) {
        this(capacity, loader, new Callbacks());
    }

    public CheckedCache(int capacity, Function<K, String> loader, Callbacks callbacks) {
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
                key.equals(wanted),
                "[shown] The loader ran in a thread that had not called get for that key, or twice in one call.");
    }

    public void assertNoViolation() {
        rules.callbacks().assertNoViolation();
    }

    /** Calls nothing after the cache, which could add a step to a released trace. */
    public String get(K key) throws InterruptedException, ExecutionException {
        current.set(key);
        try {
            return cache.get(key);
        } catch (CancellationException notOfLoader) {
            throw notOfLoader;
        } catch (IllegalStateException | Work.Failure ofLoader) {
            // Passing on the loader's exception as it is breaks only a convention.
            throw new ExecutionException(ofLoader);
        }
    }

    public void invalidate(K key) {
        long start = System.nanoTime();
        cache.invalidate(key);
        rules.requireAtOnce(start, "[shown] invalidate did not return at once.");
    }

    public int size() {
        int size = rules.atOnce(cache::size, "[shown] size did not return at once.");
        rules.require(size >= 0 && size <= capacity, "[shown] size was negative or exceeded the capacity.");
        return size;
    }
}
