package ratelimiter;

import dev.assay.kit.RandomSource;
import dev.assay.labs.ratelimiter.RetryPolicy;
import java.util.OptionalLong;

/** Decides when a client retries. */
final class Backoff implements RetryPolicy {
    private final long base;
    private final long cap;
    private final int maxAttempts;

    Backoff(long baseMs, long capMs, int maxAttempts) {
        this.base = baseMs;
        this.cap = capMs;
        this.maxAttempts = maxAttempts;
    }

    @Override
    public OptionalLong nextDelayMs(int attempt, OptionalLong retryAfterMs, RandomSource random) {
        // BEGIN SOLUTION
        // STUB: // TODO Return an empty value if attempt >= maxAttempts. Otherwise return the server's delay plus a
        // STUB: // random value from 0 to min(cap, base * 2^attempt). Does your code work for attempt 70?
        // STUB: throw new UnsupportedOperationException("Backoff.nextDelayMs");
        if (attempt >= maxAttempts) {
            return OptionalLong.empty();
        }
        long span = base;
        for (int doubled = 0; doubled < attempt && span < cap; doubled++) {
            span = Math.min(cap, 2 * span);
        }
        return OptionalLong.of(retryAfterMs.orElse(0) + random.nextLong(0, Math.min(cap, span) + 1));
        // END SOLUTION
    }
}
