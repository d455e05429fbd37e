package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** A sliding log. */
final class SlidingLog implements Limiter {
    private final long limit;
    private final long window;

    SlidingLog(long limit, long windowMs) {
        this.limit = Ranges.amount(limit);
        this.window = Ranges.span(windowMs);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // TODO Remove the entries that have left the window by the largest time seen. If the permits fit, log and
        // allow the request. Otherwise reject it with the time until enough have left, or with Rejected.NEVER.
        throw new UnsupportedOperationException("SlidingLog.tryAcquire");
    }
}
