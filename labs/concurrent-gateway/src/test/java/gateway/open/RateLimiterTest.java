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
        assertTrue(limiter.tryAcquire("ann", 3), "tryAcquire of all 3 tokens of a new bucket");
        assertFalse(limiter.tryAcquire("ann", 1), "tryAcquire from an empty bucket");
        clock.set(250);
        assertEquals(
                2,
                limiter.available("ann"),
                "available 250 ms after the bucket was emptied, with one token per 100 ms");
        clock.set(900);
        assertEquals(3, limiter.available("ann"), "available after a long time, with a capacity of 3");
    }

    @Test
    void competes() throws Exception {
        Call<Integer> seen = Call.start(() -> limiter.available("ann"));
        Callable<Boolean> take = () -> limiter.tryAcquire("ann", 2);
        assertEquals(
                1,
                Collections.frequency(Call.together(take, take), true),
                "Two threads call tryAcquire for 2 of 3 tokens. Calls that returned true");
        assertTrue(
                List.of(1, 3).contains(seen.result()),
                "available must return 3 or 1 while 2 of 3 tokens are being taken.");
    }

    @Test
    void separatesClients() throws Exception {
        assertTrue(limiter.tryAcquire("ann", 2), "tryAcquire of 2 tokens of a new bucket of 3");
        assertFalse(limiter.tryAcquire("ann", 2), "tryAcquire of 2 tokens when 1 is left");
        assertEquals(1, limiter.available("ann"), "available after a refused call, which takes nothing");
        assertEquals(3, limiter.available("bob"), "available for another client, who has taken nothing");
    }
}
