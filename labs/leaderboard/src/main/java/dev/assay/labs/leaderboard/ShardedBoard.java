package dev.assay.labs.leaderboard;

import java.util.List;

/**
 * A board that is spread over several servers of sorted sets, in the set {@code lb} of each. The order is that of
 * {@code ZREVRANGE}: higher total first, among equal totals the larger id first; ranks are shared as in
 * {@link RankedSet}.
 *
 * <p>Readers in this and other processes run while users are moved, and a process that moves a user can crash at any
 * moment. A user who has a total is on at least one shard at every moment, and on exactly one after a move.
 * {@link #top} never names a user twice. Calls on the same board can overlap while one of them waits for a shard.
 *
 * <p><b>Failures.</b> The port's exceptions propagate. The caller of {@link #move} then retries with the same arguments
 * until it succeeds, and makes no other move of that user in the meantime.
 *
 * <p><b>Misuse.</b> These cause an {@link IllegalArgumentException} before any call to a shard: a name that
 * {@link RankedSet} would reject, a new or queried total outside 0 to 2^53, an old total outside -1 to 2^53, and a
 * negative k.
 */
public interface ShardedBoard {
    /**
     * Gives a user a new total. One call for a hash board, two at most for a board of bands.
     *
     * @param oldTotal the previous total; -1 if the user is new
     */
    void move(String userId, long oldTotal, long newTotal);

    /**
     * The best k. A hash board asks every shard once; a board of bands asks bands from the top, each once, until it has
     * seen k users. Neither asks a shard for more than k members. For k = 0 the result is an empty list, and it does
     * not matter which calls a hash board makes.
     */
    List<Ranked> top(int k);

    /**
     * The rank of a user: 1 + how many have a higher total. A hash board asks every shard once; a board of bands asks
     * the user's own band and those above it, each once.
     *
     * @param total the user's current total
     */
    long rank(String userId, long total);
}
