package capacity;

import dev.assay.labs.capacity.*;

/** Plans a leaderboard. */
final class LeaderboardPlanner {
    private LeaderboardPlanner() {}

    static Leaderboard.Plan plan(Leaderboard.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // Database database = new Database(Engine.MEMORY, Key.MEMBER, 8, 2, false);
        // STUB: // return new Leaderboard.Plan(72, database, new Route.Primary(), new Route.AnyCopy());
        // STUB: throw new UnsupportedOperationException("LeaderboardPlanner.plan");
        boolean allowsBands = workload.maxRankAgeSeconds() >= BAND_AGE_SECONDS + Catalog.COPY_AGE_SECONDS;
        return allowsBands ? Sizing.cheaper(byMember(workload), byScore(workload)) : byMember(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private static final double BAND_AGE_SECONDS = 30;

    /** Every shard answers every rank query, so only copies help. */
    static Leaderboard.Plan byMember(Leaderboard.Workload workload) {
        DatabaseLoad everywhere = new DatabaseLoad(gigabytes(workload), scores(workload), 0, ranks(workload));
        return with(everywhere.cheapest(Engine.MEMORY, Key.MEMBER, false), workload);
    }

    static Leaderboard.Plan byScore(Leaderboard.Workload workload) {
        double hot = workload.crowdedShare();
        DatabaseLoad banded = new DatabaseLoad(gigabytes(workload), 2 * scores(workload), ranks(workload), 0, hot, hot);
        return with(banded.cheapest(Engine.MEMORY, Key.SCORE, false), workload);
    }

    private static Leaderboard.Plan with(Database database, Leaderboard.Workload workload) {
        int servers = Sizing.servers(scores(workload) + ranks(workload));
        return new Leaderboard.Plan(servers, database, new Route.Primary(), new Route.AnyCopy());
    }

    private static double gigabytes(Leaderboard.Workload workload) {
        return workload.members() * workload.growthFactor() * 128 / 1e9;
    }

    private static double scores(Leaderboard.Workload workload) {
        return Sizing.perSecondAtPeak(workload.gamesPerDay(), workload);
    }

    private static double ranks(Leaderboard.Workload workload) {
        return Sizing.perSecondAtPeak(workload.rankQueriesPerDay(), workload);
    }
    // END SOLUTION
}
