package capacity;

import capacity.Sizing.Traffic;
import dev.assay.labs.capacity.*;

/** Plans a leaderboard. */
final class LeaderboardPlanner {
    private static final double BYTES_PER_MEMBER = 128;
    private static final double BAND_SIZES_AGE_SECONDS = 30;

    private LeaderboardPlanner() {}

    static Leaderboard.Plan plan(Leaderboard.Workload workload) {
        double scores = Sizing.perSecondAtPeak(workload.gamesPerDay(), workload);
        double ranks = Sizing.perSecondAtPeak(workload.rankQueriesPerDay(), workload);
        double gigabytes = workload.members() * BYTES_PER_MEMBER / 1e9 * workload.growthFactor();
        Database database = Sizing.database(
                Engine.MEMORY, Key.MEMBER, false, gigabytes, Traffic.even(scores), Traffic.everyShard(ranks));
        if (workload.maxRankAgeSeconds() >= BAND_SIZES_AGE_SECONDS + Catalog.COPY_AGE_SECONDS) {
            double hot = workload.crowdedShare();
            Database byScore = Sizing.database(
                    Engine.MEMORY, Key.SCORE, false, gigabytes, Traffic.hot(2 * scores, hot), Traffic.hot(ranks, hot));
            database = Sizing.cheaper(database, byScore);
        }
        return new Leaderboard.Plan(Sizing.servers(scores + ranks), database, new Route.Primary(), new Route.AnyCopy());
    }
}
