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

    TokenBucket(long capacity, long refillTokens, long refillPeriodMs) {
        this.capacity = Ranges.amount(capacity);
        this.tokens = Ranges.amount(refillTokens);
        this.period = Ranges.span(refillPeriodMs);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // TODO Refill the bucket for any time beyond the largest time seen, then take the permits or reject
        // the request. Add fields for the level and for the largest time seen. How do you keep a third of a
        // token without rounding?
        throw new UnsupportedOperationException("TokenBucket.tryAcquire");
    }
}
