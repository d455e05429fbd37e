package gateway;

import java.util.function.LongSupplier;

/**
 * A thread-safe rate limiter. Each client has its own bucket of tokens, which starts full. Whenever the clock reaches a
 * multiple of the refill interval, every bucket that is not full gains one token.
 *
 * <p>Every call is linearizable: it takes effect at one moment between its start and its return.
 */
public final class RateLimiter {
    /**
     * Creates a limiter.
     *
     * @param capacity the tokens of a full bucket, at least 1
     * @param refillMillis the refill interval, at least 1
     * @param clock the time in milliseconds; it is thread-safe, never negative, and never decreases
     */
    public RateLimiter(int capacity, long refillMillis, LongSupplier clock) {
        // TODO Store the arguments in fields, and add a thread-safe map from each client to its bucket.
    }

    /** Takes a positive number of tokens and returns true, or takes none and returns false if there are too few. */
    public boolean tryAcquire(String client, int permits) {
        // TODO In one atomic step, refill the client's bucket from the clock, check it and take the tokens.
        throw new UnsupportedOperationException("RateLimiter.tryAcquire");
    }

    /** The tokens that a client has now. */
    public int available(String client) {
        // TODO In one atomic step, refill the client's bucket from the clock and return its tokens.
        throw new UnsupportedOperationException("RateLimiter.available");
    }
}
