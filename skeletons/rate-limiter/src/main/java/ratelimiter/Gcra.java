package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Rejected;

/** The generic cell rate algorithm: a token bucket in two numbers. */
final class Gcra implements Limiter {
    private final long burst;
    private final long tokens;
    private final long period;

    Gcra(long burst, long tokens, long periodMs) {
        this.burst = Ranges.amount(burst);
        this.tokens = Ranges.amount(tokens);
        this.period = Ranges.span(periodMs);
    }

    @Override
    public Decision tryAcquire(long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // TODO Decide exactly as a token bucket would. Store only the largest time seen and the time at which
        // the bucket will be full again (the theoretical arrival time).
        throw new UnsupportedOperationException("Gcra.tryAcquire");
    }
}
