package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * Hotel search and booking. Both operations know the hotel and the date.
 *
 * <ul>
 *   <li>{@code search} is one read of a hotel's free rooms. It has popular entries, and its cache is divided by hotel.
 *   <li>{@code book} is one write in a transaction. It cannot wait in a queue.
 * </ul>
 *
 * <p>The disturbances are a lost zone, a cache that restarts empty, and a hot key: one hotel and one date are in great
 * demand.
 */
public final class Hotel {
    private Hotel() {}

    /**
     * Today's demand.
     *
     * @param searchesPerDay from 600,000,000 to 5,000,000,000
     * @param bookingsPerDay from 1,000,000 to 8,000,000
     * @param popularEntries how many different searches are popular, from 1,000,000 to 15,000,000
     * @param popularShare the share of the searches that are for popular entries, from 0.9 to 0.975
     * @param storedGigabytes from 150 to 1,500
     * @param topHotelShare the share of both operations that the hot hotel gets, from 0.005 to 0.03
     * @param topDateShare the share of both operations that the hot date gets, from 0.25 to 0.6
     * @param maxSearchAgeSeconds how old the result of a search may be: 60, or 5 in a strict workload
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double searchesPerDay,
            double bookingsPerDay,
            double popularEntries,
            double popularShare,
            double storedGigabytes,
            double topHotelShare,
            double topDateShare,
            double maxSearchAgeSeconds,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     * @param database sharded by {@link Key#HOTEL} or {@link Key#DATE}
     * @param search the route of the operation {@code search}
     * @param book the route of the operation {@code book}
     */
    public record Plan(int servers, Database database, Route search, Route book) implements Priced {
        public Plan {
            Objects.requireNonNull(database, "database");
            Objects.requireNonNull(search, "search");
            Objects.requireNonNull(book, "book");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers
                    + database.dollarsPerMonth()
                    + search.dollarsPerMonth()
                    + book.dollarsPerMonth();
        }
    }
}
