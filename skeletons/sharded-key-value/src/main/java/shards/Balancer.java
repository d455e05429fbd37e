package shards;

import dev.assay.labs.shards.Configuration;
import java.util.Set;

/** Spreads the shards evenly over groups, and moves as few as it can. */
final class Balancer {
    private Balancer() {}

    static Configuration plan(Configuration now, Set<Integer> groups) {
        // TODO How many shards does each group end with? Which shards can stay where they are?
        throw new UnsupportedOperationException("Balancer.plan");
    }
}
