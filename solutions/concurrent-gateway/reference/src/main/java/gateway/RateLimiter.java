package gateway;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * A thread-safe rate limiter. Each client has its own bucket of tokens, which starts full. Whenever the clock reaches a
 * multiple of the refill interval, every bucket that is not full gains one token.
 *
 * <p>Every call is linearizable: it takes effect at one moment between its start and its return.
 */
public final class RateLimiter {
    // BEGIN SOLUTION
    private final int capacity;
    private final long refillMillis;
    private final LongSupplier clock;
    private final Map<String, Bucket> buckets = new ConcurrentHashMap<>();

    private final class Bucket {
        private long tokens = capacity;
        private long tick;

        synchronized boolean take(int permits) {
            refill();
            if (tokens < permits) {
                return false;
            }
            tokens -= permits;
            return true;
        }

        synchronized int count() {
            refill();
            return (int) tokens;
        }

        private void refill() {
            long now = clock.getAsLong() / refillMillis;
            tokens = Math.min(capacity, tokens + (now - tick));
            tick = now;
        }
    }

    private Bucket bucket(String client) {
        return buckets.computeIfAbsent(client, name -> new Bucket());
    }
    // END SOLUTION

    /**
     * Creates a limiter.
     *
     * @param capacity the tokens of a full bucket, at least 1
     * @param refillMillis the refill interval, at least 1
     * @param clock the time in milliseconds; it is thread-safe, never negative, and never decreases
     */
    public RateLimiter(int capacity, long refillMillis, LongSupplier clock) {
        // BEGIN SOLUTION
        // STUB: // TODO Store the arguments in fields, and add a thread-safe map from each client to its bucket.
        this.capacity = capacity;
        this.refillMillis = refillMillis;
        this.clock = clock;
        // END SOLUTION
    }

    /** Takes a positive number of tokens and returns true, or takes none and returns false if there are too few. */
    public boolean tryAcquire(String client, int permits) {
        // BEGIN SOLUTION
        // STUB: // TODO In one atomic step, refill the client's bucket from the clock, check it and take the tokens.
        // STUB: throw new UnsupportedOperationException("RateLimiter.tryAcquire");
        return bucket(client).take(permits);
        // END SOLUTION
    }

    /** The tokens that a client has now. */
    public int available(String client) {
        // BEGIN SOLUTION
        // STUB: // TODO In one atomic step, refill the client's bucket from the clock and return its tokens.
        // STUB: throw new UnsupportedOperationException("RateLimiter.available");
        return bucket(client).count();
        // END SOLUTION
    }
}
