package ratelimiter;

import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.KeyedLimiter;
import dev.assay.labs.ratelimiter.Limiter;
import java.util.function.Supplier;

/** A limiter for each key. */
final class LimiterPerKey implements KeyedLimiter {
    private final Supplier<Limiter> factory;
    private final long idle;

    LimiterPerKey(Supplier<Limiter> factory, long idleMs) {
        this.factory = factory;
        this.idle = Ranges.span(idleMs);
    }

    @Override
    public Decision tryAcquire(String key, long nowMs, long permits) {
        Ranges.amount(permits);
        Ranges.time(nowMs);
        // TODO Forget the keys with no admitted request for the idle time, without visiting all keys. Then ask
        // this key's limiter with the largest time seen. Get it from the factory if the key is new.
        throw new UnsupportedOperationException("LimiterPerKey.tryAcquire");
    }

    @Override
    public int trackedKeys() {
        // TODO Return the number of keys for which you currently keep a limiter.
        throw new UnsupportedOperationException("LimiterPerKey.trackedKeys");
    }
}
