package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * A sorted set of all members of a game, with 128 bytes for each member. It can be rebuilt from the log of games, so it
 * may lose writes.
 *
 * <ul>
 *   <li>{@code score} records the result of one game. It cannot wait in a queue.
 *   <li>{@code rank} counts the members who are ahead of one member. It has no popular entries.
 * </ul>
 *
 * <p>With the shard key {@link Key#MEMBER}, a score is one write, and a rank query asks every shard.
 *
 * <p>With {@link Key#SCORE}, each shard has a band of scores. A score is two writes, because the member leaves one band
 * and joins another. A rank query is one read of one shard, plus the sizes of the higher bands. The servers remember
 * those sizes, which adds 30 s to the age of a rank.
 *
 * <p>The disturbances are a lost zone and a hot key: when a season starts, many members have the same score.
 */
public final class Leaderboard {
    private Leaderboard() {}

    /**
     * Today's demand.
     *
     * @param members from 25,000,000 to 2,000,000,000
     * @param gamesPerDay from 100,000,000 to 1,000,000,000
     * @param rankQueriesPerDay from 400,000,000 to 3,000,000,000
     * @param crowdedShare the share of both operations that the hot score gets, from 0.05 to 0.15
     * @param maxRankAgeSeconds how old a rank may be: 60, or 5 in a strict workload
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double members,
            double gamesPerDay,
            double rankQueriesPerDay,
            double crowdedShare,
            double maxRankAgeSeconds,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     * @param database sharded by {@link Key#MEMBER} or {@link Key#SCORE}
     * @param score the route of the operation {@code score}
     * @param rank the route of the operation {@code rank}
     */
    public record Plan(int servers, Database database, Route score, Route rank) implements Priced {
        public Plan {
            Objects.requireNonNull(database, "database");
            Objects.requireNonNull(score, "score");
            Objects.requireNonNull(rank, "rank");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers
                    + database.dollarsPerMonth()
                    + score.dollarsPerMonth()
                    + rank.dollarsPerMonth();
        }
    }
}
