package dev.assay.labs.ratelimiter.testbed;

import dev.assay.kit.port.Counters;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.simulator.service.World;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A store that first runs some scripts against other data and discards the result, as happens after a conflict. */
record RerunCounters(World world, Counters store, Counters discarded, BooleanSupplier reruns) implements Counters {
    @Override
    public <R> R atomically(Function<Script, R> script) {
        if (!reruns.getAsBoolean()) {
            return store.atomically(script);
        }
        R first = world.within(() -> discarded.atomically(script));
        R last = store.atomically(script);
        Situation.SCRIPT_RERUN.reachedIf(first instanceof Verdict verdict && !verdict.equals(last));
        return last;
    }

    @Override
    public OptionalLong get(String key) {
        return store.get(key);
    }

    @Override
    public void set(String key, long value, long ttlMs) {
        store.set(key, value, ttlMs);
    }

    @Override
    public long increment(String key, long by) {
        return store.increment(key, by);
    }

    @Override
    public void expire(String key, long ttlMs) {
        store.expire(key, ttlMs);
    }

    @Override
    public boolean compareAndSet(String key, OptionalLong expected, long value, long ttlMs) {
        return store.compareAndSet(key, expected, value, ttlMs);
    }
}
