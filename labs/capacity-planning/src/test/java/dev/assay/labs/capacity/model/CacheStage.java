package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Route;
import java.util.List;

/**
 * A cache, whose state is the share of the popular entries that it has.
 *
 * <p>For example, 95 % of 78,000 requests a second are for 3 million entries. After a restart, all requests miss. With
 * a limit of 10,000 misses a second, each step brings back 100,000 entries, so the cache is full after 300 s. The
 * refusals end a little earlier, when the misses fall below the limit.
 */
final class CacheStage implements Stage {
    private final Operation operation;
    private final Operation.PopularRead popular;
    private final Route.Cached cache;
    private double cachedShare = 1;

    CacheStage(Operation operation, Operation.PopularRead popular, Route.Cached cache) {
        this.operation = operation;
        this.popular = popular;
        this.cache = cache;
    }

    @Override
    public Outflow pass(double offered, Moment now, Run run) {
        int nodes = now.running(cache.nodes());
        if (now.isStartOf(Scenario.COLD)) {
            cachedShare = 0;
        } else if (now.isStartOf(Scenario.ZONE)) {
            cachedShare = Math.min(cachedShare, room(cache.nodes())) * nodes / cache.nodes();
        }
        cachedShare = Math.min(cachedShare, room(nodes));
        run.record(now, Gauge.CACHED, cachedShare);
        Share busiest = Share.withHotKey(operation.hotShare(popular.key(), now), nodes);
        run.load(
                now,
                Gauge.CACHE,
                List.of(new Term(operation.name(), offered, busiest, Catalog.CACHE_REQUESTS_PER_SECOND, "/s")));

        double misses = offered * (1 - popular.share() * cachedShare);
        if (Run.exceeds(misses, cache.missLimit()) && !now.isRefillTime()) {
            run.report(() -> refusal(offered, misses, now));
        }
        double passed = Math.min(misses, cache.missLimit());
        return new Outflow(passed, misses - passed, false);
    }

    @Override
    public void answered(Outflow outflow) {
        cachedShare = Math.min(1, cachedShare + outflow.passed() * Moment.STEP_SECONDS / popular.entries());
    }

    /** The share of the popular entries that fit into these nodes. */
    private double room(int nodes) {
        return Math.min(1, nodes * Catalog.CACHE_ENTRIES / Catalog.CACHE_ROOM_PER_POPULAR_ENTRY / popular.entries());
    }

    private Breach refusal(double offered, double misses, Moment now) {
        return new Breach(
                "refusals",
                "The cache refused requests outside the five minutes in which it may refill.",
                """
                In minute %d, it had %.1f %% of the popular entries, and room for %.1f %%:
                  misses: %,.0f/s x (1 - %.3f x %.3f) = %,.0f/s
                  limit: %,.0f/s\
                """.formatted(
                                now.minute(),
                                100 * cachedShare,
                                100 * room(now.running(cache.nodes())),
                                offered,
                                popular.share(),
                                cachedShare,
                                misses,
                                cache.missLimit()));
    }
}
