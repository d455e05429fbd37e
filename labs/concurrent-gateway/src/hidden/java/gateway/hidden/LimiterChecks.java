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
        assertFalse(limiter.tryAcquire("u", 4), "[shown] tryAcquire granted more tokens than the capacity.");
        assertTrue(
                limiter.tryAcquire("u", 2),
                "[shown] After a refused call, tryAcquire refused tokens of a bucket that should be full.");
        assertFalse(
                limiter.tryAcquire("u", 2),
                "[shown] tryAcquire granted more tokens than were left, although the clock had not advanced since the client's first call.");
        assertTrue(
                limiter.tryAcquire("u", 1),
                "[shown] After a refused call, tryAcquire refused the last token of a bucket.");
        assertEquals(
                3,
                limiter.available("w"),
                "[shown] available did not report a full bucket for a new client, after another client had taken tokens.");
        for (long now = 1_099; now < 1_400; now += 67) {
            clock.set(now);
            assertEquals(
                    now / 100 - 10,
                    limiter.available("u"),
                    "[shown] available was wrong while a bucket refilled, with calls between the multiples of the interval.");
        }
        clock.set(100L << 33);
        assertEquals(
                3,
                limiter.available("u"),
                "[shown] available differed from the capacity after the clock had jumped by more intervals than an int holds.");
        new LongHistories().ofLimiters();
    }

    @Test
    void firstCallsOfAClient() throws Exception {
        Callable<Boolean> one = () -> limiter.tryAcquire("u", 1);
        assertEquals(
                3,
                Collections.frequency(Call.together(one, one, one, one), true),
                "[shown] The concurrent first calls of tryAcquire for a new client did not get exactly one bucket of tokens.");
        assertEquals(
                0,
                limiter.available("u"),
                "[shown] available was not zero after concurrent calls had taken all tokens.");
    }

    @Test
    void refusalsAreInvisible() throws Exception {
        assertTrue(
                limiter.tryAcquire("u", 1),
                "[shown] tryAcquire refused the first call of a client, whose bucket should be full.");
        assertEquals(
                List.of(false, true, true, true),
                Call.together(
                        () -> limiter.tryAcquire("u", 3),
                        () -> limiter.tryAcquire("u", 2),
                        () -> List.of(0, 2).contains(limiter.available("u")),
                        () -> limiter.tryAcquire("w", 3)),
                "[shown] tryAcquire or available returned a wrong result during concurrent calls for two clients, of which one call asked for too many tokens.");
    }

    @Test
    void clockMovesDuringCalls() throws Exception {
        assertTrue(
                limiter.tryAcquire("u", 2),
                "[shown] tryAcquire refused the first call of a client, whose bucket should be full.");
        Callable<Boolean> later = () -> {
            clock.addAndGet(100);
            return limiter.tryAcquire("u", 1);
        };
        assertEquals(
                List.of(true, true, true),
                Call.together(() -> limiter.tryAcquire("u", 1), later, later),
                "[shown] tryAcquire refused a call despite enough tokens, while other threads advanced the clock and took tokens.");
        assertEquals(
                0,
                limiter.available("u"),
                "[shown] available was not zero after concurrent calls had taken all tokens while the clock advanced.");
    }
}
