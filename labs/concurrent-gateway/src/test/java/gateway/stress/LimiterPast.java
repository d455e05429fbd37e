package gateway.stress;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.RateLimiter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Brings a limiter into a starting state. Every bucket is then full again, but no call has seen that yet. */
record LimiterPast(RateLimiter limiter, int capacity, AtomicLong clock) implements StartingState.Past {
    @Override
    public void succeed(int calls) {
        for (int i = 0; i < calls; i++) {
            drain(i % 3 == 2 ? "w" : "u");
            refill();
        }
    }

    @Override
    public void fail(int calls) {
        drain("u");
        for (int i = 0; i < calls; i++) {
            assertFalse(
                    limiter.tryAcquire("u", i % 3 == 2 ? Integer.MAX_VALUE : 1),
                    "[shown] tryAcquire granted tokens from an empty bucket, in a series of small and very large requests.");
        }
        refill();
    }

    /** Clients come once and never return. Their names are easy to confuse, or have the lowest hash code. */
    @Override
    public void abandon(int calls) {
        List<String> names = List.of("u", "U", "u ", "uu", "u:1", "u:2", "polygenelubricants");
        names.subList(0, Math.min(calls, names.size())).forEach(this::drain);
        refill();
    }

    /** A client needs no thread, so this crowd is larger. */
    @Override
    public void crowd(int callers) {
        drain("u");
        for (int i = 0; i < 15 * callers; i++) {
            drain(Integer.toString(i));
        }
        refill();
    }

    /** A client keeps asking for more than a bucket holds. */
    @Override
    public void waitFor(long millis) {
        drain("u");
        for (int i = 0; i < 10; i++) {
            assertFalse(
                    limiter.tryAcquire("u", capacity + 1), "[shown] tryAcquire granted more tokens than the capacity.");
            clock.addAndGet(millis / 10);
        }
    }

    /** Nothing polls this clock, so a minute can become a day. */
    @Override
    public void idle(long millis) {
        drain("u");
        drain("w");
        clock.addAndGet(24 * 60 * millis);
    }

    private void drain(String client) {
        assertTrue(
                limiter.tryAcquire(client, capacity),
                "[shown] tryAcquire refused the tokens of a bucket that was new or had had time to refill.");
    }

    private void refill() {
        clock.addAndGet(capacity * LimiterModel.REFILL_MILLIS);
    }
}
