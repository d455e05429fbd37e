package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** Fixed windows. */
final class FixedWindow implements Limiter {
    private final long limit;
    private final long window;
    // BEGIN SOLUTION
    private long last;
    private long index = -1;
    private long count;
    // END SOLUTION

    FixedWindow(long limit, long windowMs) {
        this.limit = Ranges.amount(limit);
        this.window = Ranges.span(windowMs);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // BEGIN SOLUTION
        // STUB: // TODO Find the window that contains the largest time seen, and start a new count if it is a new
        // STUB: // window. Allow the request if its permits still fit into the limit.
        // STUB: throw new UnsupportedOperationException("FixedWindow.tryAcquire");
        long now = Math.max(last, nowMs);
        last = now;
        if (now / window != index) {
            index = now / window;
            count = 0;
        }
        if (count + permits <= limit) {
            count += permits;
            return new Allowed(limit - count);
        }
        return new Rejected(permits > limit ? Rejected.NEVER : (index + 1) * window - now);
        // END SOLUTION
    }
}
