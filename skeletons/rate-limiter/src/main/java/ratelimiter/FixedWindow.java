package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** Fixed windows. */
final class FixedWindow implements Limiter {
    private final long limit;
    private final long window;

    FixedWindow(long limit, long windowMs) {
        this.limit = Ranges.amount(limit);
        this.window = Ranges.span(windowMs);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // TODO Find the window that contains the largest time seen, and start a new count if it is a new
        // window. Allow the request if its permits still fit into the limit.
        throw new UnsupportedOperationException("FixedWindow.tryAcquire");
    }
}
