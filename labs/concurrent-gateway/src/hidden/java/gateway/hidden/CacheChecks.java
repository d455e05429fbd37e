package gateway.hidden;

import static gateway.open.Time.assertTakes;
import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import gateway.LoadingCache;
import gateway.open.Call;
import gateway.open.Origin;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Part B. */
final class CacheChecks {
    private final Origin origin = new Origin();

    /** For the scenes that cannot have the {@link CallRules}. */
    private final LoadingCache<String, String> unchecked = new LoadingCache<>(2, origin);

    private CheckedCache<String> cache() {
        return new CheckedCache<>(2, origin, origin.callbacks());
    }

    @Test
    void evictionOrder() throws Exception {
        for (String expected : List.of("p1", "q1", "p1", "r1", "p1", "q2")) {
            assertEquals(
                    expected, unchecked.get(expected.substring(0, 1)), "Result of get in a series that evicts values");
        }
        assertEquals(2, unchecked.size(), "size of a full cache");
        unchecked.invalidate("p");
        assertEquals(1, unchecked.size(), "size after invalidate");
        assertEquals("p2", unchecked.get("p"), "Result of get after invalidate");
        new LongHistories().ofCaches();
    }

    @Test
    void oneLoadPerKey() throws Exception {
        CheckedCache<String> cache = cache();
        Callable<String> get = () -> cache.get("p");
        assertEquals(
                List.of("p1", "p1", "p1"),
                Call.together(get, get, get),
                "Results of concurrent gets that must share one load");
        assertEquals(1, origin.loads("p"), "Loads for concurrent gets of one key");
    }

    @Test
    void loadsOverlap() throws Exception {
        CheckedCache<String> cache = cache();
        cache.get("p");
        // These keys have the same hash code.
        Call<List<String>> slow = Call.start(() -> assertTakes(
                1_000,
                () -> Call.together(
                        () -> cache.get("slowAaAa"), () -> cache.get("slowBBBB"), () -> cache.get("slowAaBB"))));
        settle();
        assertEquals(
                "p1", assertTakes(0, () -> cache.get("p")), "Result of get for a stored key while other keys load");
        assertEquals(1, assertTakes(0, cache::size), "size while other keys load");
        assertEquals("slowAaAa1", cache.get("slowAaAa"), "Result of a get that must share a load in progress");
        slow.result();
    }

    @Test
    void failedLoad() throws Exception {
        CheckedCache<String> cache = cache();
        Callable<Throwable> twice = () -> {
            assertThrows(ExecutionException.class, () -> cache.get("slow bad"));
            return assertTakes(1_000, () -> assertThrows(ExecutionException.class, () -> cache.get("slow bad")))
                    .getCause();
        };
        for (Throwable cause : Call.together(twice, twice, twice)) {
            assertInstanceOf(IllegalStateException.class, cause, "The cause of the ExecutionException from get");
        }
        assertEquals(2, origin.loads("slow bad"), "Loads for two rounds of concurrent gets that fail");
        assertEquals(0, cache.size(), "size after failed loads");
    }

    @Test
    void invalidationDuringLoad() throws Exception {
        CheckedCache<String> cache = cache();
        Call<List<String>> old = Call.start(() -> Call.together(() -> cache.get("slow"), () -> cache.get("slow")));
        pause(400);
        assertTakes(0, Call.run(() -> cache.invalidate("slow"))::result);
        Call<String> fresh = Call.start(() -> cache.get("slow"));
        assertEquals(List.of("slow1", "slow1"), old.result(), "Results of gets that shared a load before invalidate");
        assertEquals("slow2", cache.get("slow"), "Result of get after an invalidated load has ended");
        assertEquals("slow2", fresh.result(), "Result of a get that started after invalidate");
        assertEquals("slow2", cache.get("slow"), "Result of get after the new load has ended");
    }

    @Test
    void boundUnderContention() throws Exception {
        CheckedCache<String> cache = cache();
        cache.get("p");
        cache.get("q");
        Call<Boolean> forget = Call.run(() -> cache.invalidate("r"));
        assertEquals(
                List.of(true, true, true),
                Call.together(
                        () -> cache.get("p").startsWith("p") && cache.size() <= 2,
                        () -> cache.get("q").startsWith("q") && cache.size() <= 2,
                        () -> cache.get("r").startsWith("r") && cache.size() <= 2),
                "Whether each get returned its key's value, and size stayed within the capacity");
        forget.result();
    }

    @Test
    void interruptedWaiter() throws Exception {
        Call<String> loading = Call.start(() -> unchecked.get("slow"));
        settle();
        Call<String> waiter = Call.start(() -> unchecked.get("slow"));
        settle();
        waiter.interrupt();
        assertTakes(
                0,
                () -> assertThrows(
                        InterruptedException.class, waiter::result, "A get that is interrupted while it waits"));
        assertEquals("slow1", unchecked.get("slow"), "Result of get after a waiter was interrupted");
        assertEquals("slow1", loading.result(), "Result of the loading get after a waiter was interrupted");
        Scenario.oneIn(4, () -> new SharedLoads(origin).inCache());
        Scenario.oneIn(8, () -> new SharedLoads(origin).withInterruptedLoader());
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
    }
}
