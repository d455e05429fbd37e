package leaderboard;

import dev.assay.kit.port.SortedSets;
import dev.assay.kit.port.SortedSets.Scored;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.ShardedBoard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A board that chooses each user's shard by a hash of the user's id. */
final class HashBoard implements ShardedBoard {
    private static final String KEY = "lb";

    private final List<SortedSets> shards;

    HashBoard(List<SortedSets> shards) {
        this.shards = List.copyOf(shards);
        if (shards.isEmpty()) {
            throw new IllegalArgumentException("no shards");
        }
    }

    @Override
    public void move(String userId, long oldTotal, long newTotal) {
        Ranges.name(userId);
        Ranges.totalBefore(oldTotal);
        Ranges.total(newTotal);
        // BEGIN SOLUTION
        // STUB: // TODO Choose the shard from a hash of the id, which can be negative, and write the new total to its
        // STUB: // set KEY in one call. That call must be safe to repeat.
        // STUB: throw new UnsupportedOperationException("HashBoard.move");
        shards.get(Math.floorMod(userId.hashCode(), shards.size())).zadd(KEY, newTotal, userId);
        // END SOLUTION
    }

    @Override
    public List<Ranked> top(int k) {
        Ranges.count(k);
        // BEGIN SOLUTION
        // STUB: // TODO Ask every shard for its top k, sort the results in the board's order, and rank them with
        // STUB: // Standing.first.
        // STUB: throw new UnsupportedOperationException("HashBoard.top");
        List<Scored> best = new ArrayList<>();
        if (k > 0) {
            shards.forEach(shard -> best.addAll(shard.zrevrange(KEY, 0, k - 1)));
        }
        best.sort(Comparator.comparingDouble(Scored::score).thenComparing(Scored::member).reversed());
        return Standing.first(k, best);
        // END SOLUTION
    }

    @Override
    public long rank(String userId, long total) {
        Ranges.name(userId);
        Ranges.total(total);
        // BEGIN SOLUTION
        // STUB: // TODO Return 1 + the number of users with a higher total. Make one call to each shard.
        // STUB: throw new UnsupportedOperationException("HashBoard.rank");
        long better = 0;
        for (SortedSets shard : shards) {
            better += shard.zcount(KEY, total, true);
        }
        return better + 1;
        // END SOLUTION
    }
}
