package gateway.open;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.RateLimiter;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Examples for part A. */
final class RateLimiterTest {
    private final AtomicLong clock = new AtomicLong();
    private final RateLimiter limiter = new RateLimiter(3, 100, clock::get);

    @Test
    void refills() throws Exception {
        assertTrue(limiter.tryAcquire("ann", 3));
        assertFalse(limiter.tryAcquire("ann", 1));
        clock.set(250);
        assertEquals(2, limiter.available("ann"));
        clock.set(900);
        assertEquals(3, limiter.available("ann"));
    }

    @Test
    void competes() throws Exception {
        Call<Integer> seen = Call.start(() -> limiter.available("ann"));
        Callable<Boolean> take = () -> limiter.tryAcquire("ann", 2);
        assertEquals(1, Collections.frequency(Call.together(take, take), true), "successful calls");
        assertTrue(List.of(1, 3).contains(seen.result()), "The bucket has either 3 tokens or 1.");
    }
}
