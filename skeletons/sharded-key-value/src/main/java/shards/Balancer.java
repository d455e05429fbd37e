package shards;

import dev.assay.labs.shards.Configuration;
import java.util.Set;

/** Spreads the shards evenly over groups, and moves as few as it can. */
final class Balancer {
    private Balancer() {}

    static Configuration plan(Configuration now, Set<Integer> groups) {
        // TODO Return the next configuration. First decide how many shards each group gets. Then leave as many
        // shards as possible with their owners, and give the rest to the groups that have room.
        throw new UnsupportedOperationException("Balancer.plan");
    }
}
