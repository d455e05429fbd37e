package gateway.hidden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.RateLimiter;
import gateway.open.Call;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Part A. */
final class LimiterChecks {
    private final AtomicLong clock = new AtomicLong();
    private final RateLimiter limiter = new RateLimiter(3, 100, clock::get);

    @Test
    void arithmeticOfBuckets() throws Exception {
        clock.set(1_070);
        assertFalse(limiter.tryAcquire("u", 4), "tryAcquire of more tokens than the capacity");
        assertTrue(limiter.tryAcquire("u", 2), "tryAcquire from a full bucket, after a refused call");
        assertFalse(limiter.tryAcquire("u", 2), "tryAcquire of more tokens than are left");
        assertTrue(limiter.tryAcquire("u", 1), "tryAcquire of the last token, after a refused call");
        assertEquals(3, limiter.available("w"), "available for a client who has taken nothing");
        for (long now = 1_099; now < 1_400; now += 67) {
            clock.set(now);
            assertEquals(now / 100 - 10, limiter.available("u"), "available while an empty bucket refills");
        }
        clock.set(100L << 33);
        assertEquals(3, limiter.available("u"), "available after a very long time");
        new LongHistories().ofLimiters();
    }

    @Test
    void firstCallsOfAClient() throws Exception {
        Callable<Boolean> one = () -> limiter.tryAcquire("u", 1);
        assertEquals(
                3,
                Collections.frequency(Call.together(one, one, one, one), true),
                "Concurrent first calls of tryAcquire that returned true");
        assertEquals(0, limiter.available("u"), "available after all tokens were taken");
    }

    @Test
    void refusalsAreInvisible() throws Exception {
        assertTrue(limiter.tryAcquire("u", 1), "tryAcquire from a full bucket");
        assertEquals(
                List.of(false, true, true, true),
                Call.together(
                        () -> limiter.tryAcquire("u", 3),
                        () -> limiter.tryAcquire("u", 2),
                        () -> List.of(0, 2).contains(limiter.available("u")),
                        () -> limiter.tryAcquire("w", 3)),
                "Results of concurrent calls of tryAcquire and available, of which one must be refused");
    }

    @Test
    void clockMovesDuringCalls() throws Exception {
        assertTrue(limiter.tryAcquire("u", 2), "tryAcquire from a full bucket");
        Callable<Boolean> later = () -> {
            clock.addAndGet(100);
            return limiter.tryAcquire("u", 1);
        };
        assertEquals(
                List.of(true, true, true),
                Call.together(() -> limiter.tryAcquire("u", 1), later, later),
                "Results of tryAcquire with enough tokens, while the clock advances");
        assertEquals(0, limiter.available("u"), "available after all tokens were taken while the clock advanced");
    }
}
