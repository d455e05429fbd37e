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
        assertFalse(limiter.tryAcquire("u", 4));
        assertTrue(limiter.tryAcquire("u", 2));
        assertFalse(limiter.tryAcquire("u", 2));
        assertTrue(limiter.tryAcquire("u", 1));
        assertEquals(3, limiter.available("w"));
        for (long now = 1_099; now < 1_400; now += 67) {
            clock.set(now);
            assertEquals(now / 100 - 10, limiter.available("u"));
        }
        clock.set(100L << 33);
        assertEquals(3, limiter.available("u"));
    }

    @Test
    void firstCallsOfAClient() throws Exception {
        Callable<Boolean> one = () -> limiter.tryAcquire("u", 1);
        assertEquals(3, Collections.frequency(Call.together(one, one, one, one), true));
        assertEquals(0, limiter.available("u"));
    }

    @Test
    void refusalsAreInvisible() throws Exception {
        assertTrue(limiter.tryAcquire("u", 1));
        assertEquals(
                List.of(false, true, true, true),
                Call.together(
                        () -> limiter.tryAcquire("u", 3),
                        () -> limiter.tryAcquire("u", 2),
                        () -> List.of(0, 2).contains(limiter.available("u")),
                        () -> limiter.tryAcquire("w", 3)));
    }

    @Test
    void clockMovesDuringCalls() throws Exception {
        assertTrue(limiter.tryAcquire("u", 2));
        Callable<Boolean> later = () -> {
            clock.addAndGet(100);
            return limiter.tryAcquire("u", 1);
        };
        assertEquals(List.of(true, true, true), Call.together(() -> limiter.tryAcquire("u", 1), later, later));
        assertEquals(0, limiter.available("u"));
    }
}
