package capacity;

import dev.assay.labs.capacity.*;

/** Plans a leaderboard. */
final class LeaderboardPlanner {
    private LeaderboardPlanner() {}

    static Leaderboard.Plan plan(Leaderboard.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // Database database = new Database(Engine.MEMORY, Key.MEMBER, 8, 2, false);
        // return new Leaderboard.Plan(72, database, new Route.Primary(), new Route.AnyCopy());
        throw new UnsupportedOperationException("LeaderboardPlanner.plan");
    }
}
