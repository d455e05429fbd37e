package capacity;

import dev.assay.labs.capacity.*;

/** Plans hotel search and booking. */
final class HotelPlanner {
    private HotelPlanner() {}

    static Hotel.Plan plan(Hotel.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // Database database = new Database(Engine.SQL, Key.HOTEL, 1, 2, true);
        // Route search = new Route.Cached(3, Double.POSITIVE_INFINITY);
        // return new Hotel.Plan(74, database, search, new Route.Primary());
        throw new UnsupportedOperationException("HotelPlanner.plan");
    }
}
