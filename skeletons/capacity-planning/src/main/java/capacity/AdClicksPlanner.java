package capacity;

import dev.assay.labs.capacity.*;

/** Plans the counting of ad clicks. */
final class AdClicksPlanner {
    private AdClicksPlanner() {}

    static AdClicks.Plan plan(AdClicks.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // Database database = new Database(Engine.WIDE_COLUMN, Key.AD, 13, 2, true);
        // return new AdClicks.Plan(72, database, new Route.Primary(), new Route.AnyCopy());
        throw new UnsupportedOperationException("AdClicksPlanner.plan");
    }
}
