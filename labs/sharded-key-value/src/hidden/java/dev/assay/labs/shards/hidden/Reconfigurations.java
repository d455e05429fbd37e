package dev.assay.labs.shards.hidden;

import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.testbed.Changes;
import dev.assay.labs.shards.testbed.ShardedSystem;
import java.util.List;

/**
 * The changes that tests make. After {@link #SECOND} shard 0 returns to its first owner and shard 2 goes on to a third
 * one; shard 4 never moves.
 */
final class Reconfigurations {
    /** Moves shard 0 from group 1 to group 2, and shard 2 from group 2 to group 3. */
    static final Configuration SECOND = new Configuration(2, List.of(2, 1, 3, 2, 3, 3));

    private static final List<List<Integer>> CYCLE =
            List.of(List.of(3, 1, 2, 1, 3, 3), List.of(1, 1, 1, 2, 3, 3), List.of(2, 1, 1, 2, 3, 2));

    private Reconfigurations() {}

    /** A configuration that follows; after the first one it is a rival of {@link #SECOND}. */
    static Configuration after(Configuration now) {
        return new Configuration(now.number() + 1, CYCLE.get(Math.floorMod(now.number() - 1, CYCLE.size())));
    }

    /** Recovers and makes changes, while no other controller makes calls. */
    static void takeOver(ShardedSystem system, Controller controller, int changes) {
        controller.recover();
        system.requireSettled();
        system.writeEveryShard();
        for (int made = 0; made < changes; made++) {
            Changes.makeAlone(system, controller, after(system.published()));
        }
    }
}
