package gateway.hidden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.RateLimiter;
import gateway.open.Origin;
import gateway.stress.CheckedCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/** Random calls of one thread, with sizes on a logarithmic scale. They reach code that trims or resizes tables. */
final class LongHistories {
    private final Random random = new Random();

    void ofLimiters() {
        ofLimiter(1, 1, 3);
        ofLimiter(5, 7, 20);
        ofLimiter(100_000, 1_000, 150);
        ofLimiter(1_000, 86_400_000, 5);
        ofLimiter(Integer.MAX_VALUE, 3, 4);
        ofLimiter(1_000, 3_600_000, 520);
    }

    private void ofLimiter(int capacity, long refillMillis, int clients) {
        AtomicLong clock = new AtomicLong(random.nextLong(1L << 41));
        RateLimiter limiter = new RateLimiter(capacity, refillMillis, clock::get);
        long[] tokens = new long[clients];
        Arrays.fill(tokens, capacity);
        for (int step = 0; step < clients + (clients < 100 ? 200 : 30); step++) {
            if (step >= clients && random.nextInt(4) == 0) {
                long before = clock.getAndAdd(random.nextLong((refillMillis << random.nextInt(4)) + 1));
                long gained = clock.get() / refillMillis - before / refillMillis;
                Arrays.setAll(tokens, client -> Math.min(capacity, tokens[client] + gained));
                assertTrue(
                        limiter.tryAcquire("new " + step, capacity),
                        "[shown] tryAcquire refused a new client's whole bucket, in a long series of calls by one thread.");
            }
            int client = step < clients ? step : random.nextInt(clients);
            // Each two clients have the same hash code.
            String name = client / 2 + (client % 2 == 0 ? "Aa" : "BB");
            int permits = 1 + random.nextInt(capacity);
            boolean hasEnough = tokens[client] >= permits;
            assertEquals(
                    hasEnough,
                    limiter.tryAcquire(name, permits),
                    "[shown] tryAcquire returned a wrong result in a long series of calls by one thread, with idle times, up to hundreds of clients, and small or huge capacities.");
            tokens[client] -= hasEnough ? permits : 0;
            if (step >= clients && random.nextBoolean()) {
                assertEquals(
                        tokens[client],
                        limiter.available(name),
                        "[shown] available was wrong in a long series of calls by one thread, with idle times, up to hundreds of clients, and small or huge capacities.");
            }
        }
    }

    void ofCaches() throws Exception {
        for (int capacity : List.of(1, 3, 20, 130)) {
            ofCache(capacity);
        }
    }

    private void ofCache(int capacity) throws Exception {
        Origin origin = new Origin();
        CheckedCache<String> cache = new CheckedCache<>(capacity, origin);
        List<String> leastRecentFirst = new ArrayList<>();
        for (int step = 0; step < 300 + 4 * capacity; step++) {
            String key = "key " + random.nextInt(capacity + capacity / 2 + 1) + ", load ";
            switch (random.nextInt(12)) {
                case 0 -> {
                    cache.invalidate(key);
                    leastRecentFirst.remove(key);
                }
                case 1 -> {
                    int loads = origin.loads("bad");
                    assertThrows(
                            ExecutionException.class,
                            () -> cache.get("bad"),
                            "[shown] get did not throw ExecutionException for a key whose load fails.");
                    assertEquals(
                            loads + 1,
                            origin.loads("bad"),
                            "[shown] get did not run the loader exactly once for a key whose earlier loads had failed.");
                }
                case 2 ->
                    assertEquals(
                            leastRecentFirst.size(),
                            cache.size(),
                            "[shown] size was wrong in a long series of gets, failed loads and invalidations by one thread.");
                default -> {
                    String expected = key + (origin.loads(key) + (leastRecentFirst.remove(key) ? 0 : 1));
                    for (int left = random.nextInt(100) == 0 ? 70 : 1; left > 0; left--) {
                        assertEquals(
                                expected,
                                cache.get(key),
                                "[shown] In a long series of gets, failed loads and invalidations by one thread, the cache did not keep exactly the most recently used values.");
                    }
                    leastRecentFirst.add(key);
                    if (leastRecentFirst.size() > capacity) {
                        leastRecentFirst.removeFirst();
                    }
                }
            }
        }
        cache.assertNoViolation();
    }
}
