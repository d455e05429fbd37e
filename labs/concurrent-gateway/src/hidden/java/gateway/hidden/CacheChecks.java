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
import gateway.stress.CallRules;
import gateway.stress.CheckedCache;
import gateway.stress.Scenario;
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
                    expected,
                    unchecked.get(expected.substring(0, 1)),
                    "[shown] In a series of gets by one thread, the cache did not keep exactly the most recently used values.");
        }
        assertEquals(
                2,
                unchecked.size(),
                "[shown] size differed from the capacity after more keys had been loaded than fit.");
        unchecked.invalidate("p");
        assertEquals(1, unchecked.size(), "[shown] size did not fall by one after a stored key was invalidated.");
        assertEquals("p2", unchecked.get("p"), "[shown] get did not load a key again after it was invalidated.");
        new LongHistories().ofCaches();
    }

    @Test
    void oneLoadPerKey() throws Exception {
        CheckedCache<String> cache = cache();
        Callable<String> get = () -> cache.get("p");
        assertEquals(
                List.of("p1", "p1", "p1"),
                Call.together(get, get, get),
                "[shown] Concurrent gets of one key did not all return the value of its first load.");
        assertEquals(1, origin.loads("p"), "[shown] Concurrent gets of one key did not run the loader exactly once.");
    }

    @Test
    void loadsOverlap() throws Exception {
        CheckedCache<String> cache = cache();
        cache.get("p");
        // These keys have the same hash code.
        Call<List<String>> slow = Call.start(() -> assertTakes(
                "[shown] Concurrent gets of different slow keys with the same hash code did not take as long as one load.\nIt",
                1_000,
                () -> Call.together(
                        () -> cache.get("slowAaAa"), () -> cache.get("slowBBBB"), () -> cache.get("slowAaBB"))));
        settle();
        assertEquals(
                "p1",
                assertTakes(
                        "[shown] A get of a stored key waited while other keys were loading.\nIt",
                        0,
                        () -> cache.get("p")),
                "[shown] get did not return a stored value while other keys were loading.");
        assertEquals(
                1,
                assertTakes("[shown] size waited while keys were loading.\nIt", 0, cache::size),
                "[shown] size differed from the number of stored values while loads were in progress.");
        assertEquals(
                "slowAaAa1",
                cache.get("slowAaAa"),
                "[shown] get did not share its key's load in progress, while more keys were loading than the cache can store.");
        slow.result();
    }

    @Test
    void failedLoad() throws Exception {
        CheckedCache<String> cache = cache();
        Callable<Throwable> twice = () -> {
            assertThrows(
                    ExecutionException.class,
                    () -> cache.get("slow bad"),
                    "[shown] get did not throw ExecutionException for a key whose load fails.");
            return assertTakes(
                            "[shown] A get that directly followed a failed get of its key did not take as long as one new load.\nIt",
                            1_000,
                            () -> assertThrows(
                                    ExecutionException.class,
                                    () -> cache.get("slow bad"),
                                    "[shown] get did not throw ExecutionException for a key whose load fails."))
                    .getCause();
        };
        for (Throwable cause : Call.together(twice, twice, twice)) {
            boolean isWrapped = cause != null && cause.getCause() instanceof IllegalStateException;
            assertInstanceOf(
                    IllegalStateException.class,
                    isWrapped ? cause.getCause() : cause,
                    "[shown] The ExecutionException from get did not have the loader's exception as its cause.");
        }
        assertEquals(
                2,
                origin.loads("slow bad"),
                "[shown] Concurrent gets whose load failed, and their retries, did not share one load per round.");
        assertEquals(0, cache.size(), "[shown] size was not zero although every load had failed.");
    }

    @Test
    void invalidationDuringLoad() throws Exception {
        CheckedCache<String> cache = cache();
        Call<List<String>> old = Call.start(() -> Call.together(() -> cache.get("slow"), () -> cache.get("slow")));
        pause(400);
        assertTakes(
                "[shown] invalidate waited while its key was loading.\nIt",
                0,
                Call.run(() -> cache.invalidate("slow"))::result);
        Call<String> fresh = Call.start(() -> cache.get("slow"));
        assertEquals(
                List.of("slow1", "slow1"),
                old.result(),
                "[shown] Gets that shared a load did not return its value after the key was invalidated.");
        assertEquals(
                "slow2",
                cache.get("slow"),
                "[shown] A key was invalidated during its load and requested again. After the old load had ended, get did not return the new load's value.");
        assertEquals(
                "slow2",
                fresh.result(),
                "[shown] A get that started after invalidate did not return the value of a new load.");
        assertEquals(
                "slow2",
                cache.get("slow"),
                "[shown] The value of a load that replaced an invalidated one was not stored.");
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
                "[shown] During concurrent gets on a full cache, size exceeded the capacity or get returned another key's value.");
        forget.result();
    }

    @Test
    void interruptedWaiter() throws Exception {
        Call<String> loading = Call.start(() -> unchecked.get("slow"));
        settle();
        Call<String> waiter = Call.start(() -> unchecked.get("slow"));
        settle();
        waiter.interrupt();
        assertInterruptTakes(
                0,
                () -> assertThrows(
                        InterruptedException.class,
                        waiter::result,
                        "[shown] A get of a key that another thread was loading was interrupted, and did not throw InterruptedException."));
        assertEquals(
                "slow1",
                unchecked.get("slow"),
                "[shown] get did not share the load in progress after another waiter was interrupted.");
        assertEquals(
                "slow1",
                loading.result(),
                "[shown] The get that ran the loader did not return its value after a waiter was interrupted.");
        Scenario.oneIn(4, () -> new SharedLoads(origin).inCache());
        Scenario.oneIn(8, () -> new SharedLoads(origin).withInterruptedLoader());
    }

    private static <T> T assertInterruptTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes("[shown] A waiting get did not end at once when it was interrupted.\nIt", millis, work);
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
    }
}
