package dev.assay.labs.leaderboard;

import dev.assay.kit.Entry;
import dev.assay.kit.port.SortedSets;
import java.util.List;

/** Creates the objects of a solution for the tests. Every method returns a new object. */
@Entry("leaderboard.Solution")
public interface LeaderboardSolution extends Parts {
    /**
     * An instance of the service. A new one is created whenever its process restarts. Its constructor must call no
     * port.
     *
     * @param parts the components that it may use; they may be the reference solution's
     */
    LeaderboardService service(LeaderboardPorts ports, Parts parts);

    /**
     * A board that is sharded by total. Shard i has the totals from lowerBounds[i] up to, but not including,
     * lowerBounds[i + 1]. The last shard has all totals from its bound upwards.
     *
     * @param shards as many as bounds, at least 1
     * @param lowerBounds 0 first, ascending
     * @throws IllegalArgumentException if the bounds do not meet these conditions
     */
    ShardedBoard bands(List<SortedSets> shards, List<Long> lowerBounds);

    /**
     * A board by hash of the users' ids.
     *
     * @param shards at least 1
     * @throws IllegalArgumentException if there is none
     */
    ShardedBoard hashed(List<SortedSets> shards);

    /** The answers to the capacity questions. */
    Estimates estimates();
}
