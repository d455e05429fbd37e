package dev.assay.labs.ratelimiter;

/**
 * A queue that is drained at a fixed rate. A request leaves at {@code max(t, last departure + drainEvery)}. It is
 * accepted if the number of earlier requests that leave after its arrival is less than the queue's capacity; otherwise
 * it is dropped. Idle time earns no credit: two requests never leave less than {@code drainEvery} apart. Times, ranges
 * and costs are as for {@link Limiter}.
 */
public interface LeakingBucket {
    /** Schedules or drops a request that arrives at this time, in milliseconds. */
    Admission offer(long nowMs);
}
