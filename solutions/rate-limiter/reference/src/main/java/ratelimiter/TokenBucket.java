package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** A token bucket. */
final class TokenBucket implements Limiter {
    private final long capacity;
    private final long tokens;
    private final long period;
    // BEGIN SOLUTION
    /** In tokens times period: whole numbers all the way. */
    private long level;
    private long last;
    // END SOLUTION

    TokenBucket(long capacity, long refillTokens, long refillPeriodMs) {
        this.capacity = Ranges.amount(capacity);
        this.tokens = Ranges.amount(refillTokens);
        this.period = Ranges.span(refillPeriodMs);
        // BEGIN SOLUTION
        this.level = capacity * period;
        // END SOLUTION
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // BEGIN SOLUTION
        // STUB: // TODO Refill the bucket for any time beyond the largest time seen, then take the permits or reject
        // STUB: // the request. Add fields for the level and for the largest time seen. How do you keep a third of a
        // STUB: // token without rounding?
        // STUB: throw new UnsupportedOperationException("TokenBucket.tryAcquire");
        long now = Math.max(last, nowMs);
        level = Math.min(capacity * period, level + tokens * (now - last));
        last = now;
        long wanted = permits * period;
        if (wanted <= level) {
            level -= wanted;
            return new Allowed(level / period);
        }
        return new Rejected(permits > capacity ? Rejected.NEVER : (wanted - level + tokens - 1) / tokens);
        // END SOLUTION
    }
}
