package ratelimiter;

import dev.assay.kit.Context;
import dev.assay.labs.ratelimiter.Counts;
import dev.assay.labs.ratelimiter.EdgeLimiter;
import dev.assay.labs.ratelimiter.EdgeMessage;

/** A limiter at the edge of one region. */
final class EdgeRegion implements EdgeLimiter {
    private final int regions;
    private final long limit;
    private final long windowMs;
    private final long syncEveryMs;
    private Context<EdgeMessage> ctx;

    EdgeRegion(int regions, long limit, long windowMs, long syncEveryMs) {
        this.regions = regions;
        this.limit = limit;
        this.windowMs = windowMs;
        this.syncEveryMs = syncEveryMs;
    }

    @Override
    public void start(Context<EdgeMessage> context) {
        ctx = context;
    }

    @Override
    public boolean tryAcquire(String key) {
        // TODO Add up the counts of all regions for this key in the current window. If the sum is below the
        // limit, increment this region's count and return true.
        throw new UnsupportedOperationException("EdgeRegion.tryAcquire");
    }

    @Override
    public void receive(int from, EdgeMessage message) {
        Counts reported = (Counts) message; // the only kind of EdgeMessage
        // TODO Merge the reported counts into those that this region knows. The message may be a duplicate,
        // arrive after a newer one, or belong to an earlier window.
        throw new UnsupportedOperationException("EdgeRegion.receive");
    }

    @Override
    public void timer(String name) {
        // TODO Send this region's totals to every other region, and set the timer again with ctx.setTimer. Set
        // the first timer in start().
    }
}
