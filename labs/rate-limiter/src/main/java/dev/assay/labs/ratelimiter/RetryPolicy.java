package dev.assay.labs.ratelimiter;

import dev.assay.kit.RandomSource;
import java.util.OptionalLong;

/** Decides when a client retries: exponential backoff with full jitter. */
public interface RetryPolicy {
    /**
     * The delay before the next attempt. It is the delay that the server asked for, if any, plus a value drawn
     * uniformly from 0 to {@code min(cap, base * 2^attempt)}, both ends included.
     *
     * @param attempt how many attempts have failed before, counted from 0
     * @param retryAfterMs what the server asked for, in milliseconds
     * @return empty when there have been enough attempts: {@code attempt >= maxAttempts}
     */
    OptionalLong nextDelayMs(int attempt, OptionalLong retryAfterMs, RandomSource random);
}
