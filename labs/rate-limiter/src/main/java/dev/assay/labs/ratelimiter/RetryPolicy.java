package dev.assay.labs.ratelimiter;

import dev.assay.kit.RandomSource;
import java.util.OptionalLong;

/**
 * Decides when a client retries: exponential backoff with full jitter.
 *
 * <p>Conventions: The random value is drawn from its range with both ends included.
 */
public interface RetryPolicy {
    /**
     * The delay before the next attempt. It is the delay that the server asked for, if any, plus a value drawn
     * uniformly from 0 to {@code min(cap, base * 2^attempt)}.
     *
     * @param attempt 0 for the first retry, 1 for the second, and so on; it can be large, such as 1,000
     * @param retryAfterMs the delay that the server asked for, in milliseconds; empty if it asked for none
     * @return empty when there have been enough attempts: {@code attempt >= maxAttempts}
     */
    OptionalLong nextDelayMs(int attempt, OptionalLong retryAfterMs, RandomSource random);
}
