package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * The counts of clicks on ads, by which advertisers are billed.
 *
 * <ul>
 *   <li>{@code click} is one write, which needs no transaction. It knows the ad and the click's id. It is a count for
 *       its ad, so it may be merged.
 *   <li>{@code report} reads the count of one ad, and knows only the ad. It may read data that is 5 s old, and has no
 *       popular entries.
 * </ul>
 *
 * <p>The disturbances are a lost zone and a hot key: one ad goes viral.
 */
public final class AdClicks {
    private AdClicks() {}

    /**
     * Today's demand.
     *
     * @param clicksPerDay from 300,000,000 to 3,000,000,000
     * @param reportsPerDay from 1,500,000 to 7,000,000
     * @param activeAds how many ads get clicks in each window, from 100,000 to 900,000
     * @param storedGigabytes from 1,000 to 9,000
     * @param topAdShare the share of the clicks that the hot ad gets, from 0.05 to 0.2
     * @param maxClickDelaySeconds how long a click may take to reach the database, from 160 to 600, or 0 in a strict
     *     workload
     * @param peakFactor from 3 to 7
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double clicksPerDay,
            double reportsPerDay,
            double activeAds,
            double storedGigabytes,
            double topAdShare,
            double maxClickDelaySeconds,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     * @param database sharded by {@link Key#AD} or {@link Key#CLICK}
     * @param click the route of the operation {@code click}
     * @param report the route of the operation {@code report}
     */
    public record Plan(int servers, Database database, Route click, Route report) implements Priced {
        public Plan {
            Objects.requireNonNull(database, "database");
            Objects.requireNonNull(click, "click");
            Objects.requireNonNull(report, "report");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers
                    + database.dollarsPerMonth()
                    + click.dollarsPerMonth()
                    + report.dollarsPerMonth();
        }
    }
}
