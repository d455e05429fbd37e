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
 * <p>Recovery: A board neither backs off nor uses a circuit breaker; that is left to its caller. However many calls have
 * failed, it works like a new board as soon as its shards answer.
 *
 * <p>Limits: An {@link IllegalArgumentException} refuses a name that {@link RankedSet} would reject, a new or queried
 * total outside 0 to 2^53, an old total outside -1 to 2^53, and a negative k. No shard is called then.
 *
 * <p>Conventions: A move takes one call on a hash board, and at most two on a board of bands. A query asks only the
 * shards that its description names, each once, and for at most k members.
 */
public interface ShardedBoard {
    /**
     * Gives a user a new total.
     *
     * @param oldTotal the previous total; -1 if the user is new
     */
    void move(String userId, long oldTotal, long newTotal);

    /**
     * The best k users; an empty list for k = 0. A hash board asks every shard; a board of bands asks bands from the top
     * until it has seen k users.
     */
    List<Ranked> top(int k);

    /**
     * The rank of a user: 1 + how many have a higher total. A hash board asks every shard; a board of bands asks
     * the user's own band and those above it.
     *
     * @param total the user's current total
     */
    long rank(String userId, long total);
}
