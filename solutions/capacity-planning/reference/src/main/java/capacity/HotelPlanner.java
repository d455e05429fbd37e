package capacity;

import dev.assay.labs.capacity.*;

/** Plans hotel search and booking. */
final class HotelPlanner {
    private HotelPlanner() {}

    static Hotel.Plan plan(Hotel.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // Database database = new Database(Engine.SQL, Key.HOTEL, 1, 2, true);
        // STUB: // Route search = new Route.Cached(3, Double.POSITIVE_INFINITY);
        // STUB: // return new Hotel.Plan(74, database, search, new Route.Primary());
        // STUB: throw new UnsupportedOperationException("HotelPlanner.plan");
        boolean allowsCache = workload.maxSearchAgeSeconds() >= Catalog.CACHE_AGE_SECONDS;
        return allowsCache ? Sizing.cheaper(fromCopies(workload), cached(workload)) : fromCopies(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    static Hotel.Plan fromCopies(Hotel.Workload workload) {
        return with(new Route.AnyCopy(), searches(workload), workload.topHotelShare(), workload);
    }

    /** The database is sized for the miss limit, which an empty cache reaches. */
    static Hotel.Plan cached(Hotel.Workload workload) {
        double searches = searches(workload);
        double entries = workload.popularEntries();
        // After t seconds at the limit L, the cache has L * t entries, and its misses must then have fallen to L.
        double toRefill = entries / (Catalog.CACHE_REFILL_SECONDS * workload.popularShare() + entries / searches);
        double missLimit = Math.max(searches * (1 - workload.popularShare()), toRefill);
        return with(new Route.Cached(nodes(workload), missLimit), missLimit, 0, workload);
    }

    private static int nodes(Hotel.Workload workload) {
        double room = workload.popularEntries() * Catalog.CACHE_ROOM_PER_POPULAR_ENTRY;
        int forEntries = (int) Math.ceil(room / Catalog.CACHE_ENTRIES);
        int forRequests = Sizing.machines(searches(workload), Catalog.CACHE_REQUESTS_PER_SECOND);
        // Three nodes for every two also leave room for the hot hotel, which takes less than a third of a node.
        return Sizing.withSpareZone(Math.max(forEntries, forRequests));
    }

    private static Hotel.Plan with(Route search, double reads, double hotReads, Hotel.Workload workload) {
        double bookings = Sizing.perSecondAtPeak(workload.bookingsPerDay(), workload);
        double gigabytes = workload.storedGigabytes() * workload.growthFactor();
        DatabaseLoad rooms = new DatabaseLoad(gigabytes, bookings, reads, 0, workload.topHotelShare(), hotReads);
        int servers = Sizing.servers(searches(workload) + bookings);
        return new Hotel.Plan(servers, rooms.cheapest(Engine.SQL, Key.HOTEL, true), search, new Route.Primary());
    }

    private static double searches(Hotel.Workload workload) {
        return Sizing.perSecondAtPeak(workload.searchesPerDay(), workload);
    }
    // END SOLUTION
}
