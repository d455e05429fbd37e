package shards;

import dev.assay.labs.shards.Configuration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Spreads the shards evenly over groups, and moves as few as it can. */
final class Balancer {
    private Balancer() {}

    static Configuration plan(Configuration now, Set<Integer> groups) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the next configuration. First decide how many shards each group gets. Then leave as many
        // STUB: // shards as possible with their owners, and give the rest to the groups that have room.
        // STUB: throw new UnsupportedOperationException("Balancer.plan");
        // Places are dealt out in turn. Groups that have most come first, since a spare place lets them keep a shard.
        List<Integer> ranked = new ArrayList<>(new TreeSet<>(groups));
        ranked.sort(Comparator.comparingInt(group -> -Collections.frequency(now.owners(), group)));
        Deque<Integer> places = new ArrayDeque<>();
        for (int place = 0; place < Configuration.SHARDS; place++) {
            places.add(ranked.get(place % ranked.size()));
        }

        List<Integer> moving = new ArrayList<>();
        for (int shard = 0; shard < Configuration.SHARDS; shard++) {
            boolean stays = places.removeFirstOccurrence(now.owner(shard));
            if (!stays) {
                moving.add(shard);
            }
        }
        List<Integer> owners = new ArrayList<>(now.owners());
        moving.forEach(shard -> owners.set(shard, places.removeFirst()));
        return new Configuration(now.number() + 1, owners);
        // END SOLUTION
    }
}
