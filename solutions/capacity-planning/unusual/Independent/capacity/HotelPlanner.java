package capacity;

import capacity.Sizing.Traffic;
import dev.assay.labs.capacity.*;

/** Plans hotel search and booking. */
final class HotelPlanner {
    private HotelPlanner() {}

    static Hotel.Plan plan(Hotel.Workload workload) {
        double searches = Sizing.perSecondAtPeak(workload.searchesPerDay(), workload);
        double bookings = Sizing.perSecondAtPeak(workload.bookingsPerDay(), workload);
        int servers = Sizing.servers(searches + bookings);
        double hot = workload.topHotelShare();
        Hotel.Plan direct = new Hotel.Plan(
                servers,
                database(workload, bookings, Traffic.hot(searches, hot)),
                new Route.AnyCopy(),
                new Route.Primary());
        if (workload.maxSearchAgeSeconds() < Catalog.CACHE_AGE_SECONDS) {
            return direct;
        }

        double room = workload.popularEntries() * Catalog.CACHE_ROOM_PER_POPULAR_ENTRY;
        int forRoom = (int) Math.ceil(room / Catalog.CACHE_ENTRIES);
        int forZone =
                Sizing.withSpareZone(Math.max(forRoom, Sizing.machines(searches, Catalog.CACHE_REQUESTS_PER_SECOND)));
        double cacheLoad = searches / Catalog.CACHE_REQUESTS_PER_SECOND;
        int forHotKey = (int) Sizing.spread(hot * cacheLoad, (1 - hot) * cacheLoad);
        // The limit must refill an empty cache in time, and admit the misses of a full one.
        double missLimit = Math.max(
                workload.popularEntries() / Catalog.CACHE_REFILL_SECONDS, searches * (1 - workload.popularShare()));
        Hotel.Plan cached = new Hotel.Plan(
                servers,
                database(workload, bookings, Traffic.even(missLimit)),
                new Route.Cached(Math.max(forZone, forHotKey), missLimit),
                new Route.Primary());
        return Sizing.cheaper(direct, cached);
    }

    private static Database database(Hotel.Workload workload, double bookings, Traffic reads) {
        double gigabytes = workload.storedGigabytes() * workload.growthFactor();
        return Sizing.database(
                Engine.SQL, Key.HOTEL, true, gigabytes, Traffic.hot(bookings, workload.topHotelShare()), reads);
    }
}
