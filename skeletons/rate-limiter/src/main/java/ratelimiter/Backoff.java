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
        // TODO Return an empty value if attempt >= maxAttempts. Otherwise return the server's delay plus a
        // random value from 0 to min(cap, base * 2^attempt). Does your code work for attempt 70?
        throw new UnsupportedOperationException("Backoff.nextDelayMs");
    }
}
