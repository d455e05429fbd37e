package gateway.open;

import static gateway.open.Time.assertTakes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.LoadingCache;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Examples for part B. */
final class LoadingCacheTest {
    private final Origin origin = new Origin();
    private final LoadingCache<String, String> cache = new LoadingCache<>(2, origin);

    @Test
    void shares() throws Exception {
        assertEquals(
                List.of("slow1", "slow1", "slower1"),
                assertTakes(
                        "Three concurrent gets, with loads of one second each,",
                        1_000,
                        () -> Call.together(
                                () -> cache.get("slow"), () -> cache.get("slow"), () -> cache.get("slower"))),
                "Results of three concurrent gets; the digit counts the loads of that key");
    }

    @Test
    void mixes() throws Exception {
        Call<String> other = Call.start(() -> cache.get("a"));
        Call<Integer> size = Call.start(cache::size);
        Call<Boolean> forget = Call.run(() -> cache.invalidate("b"));
        assertEquals("a1", cache.get("a"), "get of a key that two threads want, and that must be loaded once");
        assertThrows(ExecutionException.class, () -> cache.get("bad"), "get of a key whose load fails");
        assertEquals("a1", other.result(), "The other thread's get of that key");
        assertTrue(size.result() <= 1, "size must be at most 1, because only one value was loaded.");
        forget.result();
        cache.invalidate("a");
        assertEquals("a2", cache.get("a"), "get after invalidate, which must load the key a second time");
    }

    @Test
    void evicts() throws Exception {
        for (String key : List.of("a", "b", "a", "c")) {
            cache.get(key);
        }
        assertEquals(2, cache.size(), "size after three keys were loaded, with a capacity of 2");
        assertEquals("a1", cache.get("a"), "get of a after gets of a, b, a and c, which must evict b");
        assertEquals("b2", cache.get("b"), "get of the evicted key b, which must be loaded a second time");
        assertThrows(ExecutionException.class, () -> cache.get("bad"), "get of a key whose load fails");
        ExecutionException thrown =
                assertThrows(ExecutionException.class, () -> cache.get("bad"), "A second get of that key");
        assertEquals(2, origin.loads("bad"), "Loads after two gets that failed; a failure must not be cached");
        assertInstanceOf(
                IllegalStateException.class,
                thrown.getCause(),
                "The cause of the ExecutionException, which must be the loader's exception");
    }

    @Test
    void invalidatesLoad() throws Exception {
        Call<String> outdated = Call.start(() -> cache.get("slow"));
        Time.pause(300);
        cache.invalidate("slow");
        assertEquals("slow1", outdated.result(), "A get whose key is invalidated during its load");
        assertEquals("slow2", cache.get("slow"), "The next get, which must not find the outdated value");
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
    }
}
