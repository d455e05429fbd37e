package dev.assay.labs.capacity;

import java.util.Objects;
import java.util.Optional;

/**
 * The delivery of music. Origin servers have the whole catalog, and are spread over the three zones. Edge sites in the
 * listeners' cities can cache a part of it. Players talk to these machines directly, so the plan has no other servers
 * and no database.
 *
 * <p>The listeners are divided evenly among the cities. With {@link Edges}, a site sends all the music of its city, and
 * the origin sends only the misses. An edge cache makes the catalog 30 s old.
 *
 * <p>There are two disturbances:
 *
 * <ul>
 *   <li>A zone is lost. That affects only the origin, because the edge sites are outside the zones.
 *   <li>One site restarts with an empty cache. Refilling takes hours, so all of its requests miss during the whole
 *       peak.
 * </ul>
 */
public final class Music {
    private Music() {}

    /**
     * Today's demand.
     *
     * @param listeningHoursPerDay the sum over all listeners, from 5,000,000 to 200,000,000
     * @param kilobitsPerSecond the bit rate of one stream, from 96 to 320
     * @param catalogTerabytes which does not grow, from 100 to 1,000
     * @param cities from 10 to 100
     * @param maxCatalogAgeSeconds how long a withdrawn track may still be sent: 60, or 5 in a strict workload
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double listeningHoursPerDay,
            double kilobitsPerSecond,
            double catalogTerabytes,
            int cities,
            double maxCatalogAgeSeconds,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * The sizes of an edge cache, as a share of the catalog. Their miss ratios come from Che's approximation for an LRU
     * cache (Che, Tung and Wang 2002), with 100,000 tracks whose popularity follows Zipf's law with the exponent 1.3.
     */
    public enum CacheSize {
        /** 11.6 % of the requests miss. */
        PERCENT_1(0.01, 0.116),
        /** 8.8 % of the requests miss. */
        PERCENT_2(0.02, 0.088),
        /** 5.8 % of the requests miss. */
        PERCENT_5(0.05, 0.058),
        /** 4.0 % of the requests miss. */
        PERCENT_10(0.1, 0.04),
        /** 2.5 % of the requests miss. */
        PERCENT_20(0.2, 0.025),
        /** 1.0 % of the requests miss. */
        PERCENT_50(0.5, 0.01);

        private final double share;
        private final double missRatio;

        CacheSize(double share, double missRatio) {
            this.share = share;
            this.missRatio = missRatio;
        }

        /** The share of the catalog that fits, from 0 to 1. */
        public double share() {
            return share;
        }

        /** The share of the requests that go on to the origin, from 0 to 1. */
        public double missRatio() {
            return missRatio;
        }
    }

    /**
     * An edge site in every city.
     *
     * @param sites the number of cities
     * @param serversPerSite at least 1
     * @param terabytesPerSite the cache that the servers of a site share, at least 1 % of the catalog. Its miss ratio is
     *     that of the largest {@link CacheSize} that fits into it.
     */
    public record Edges(int sites, int serversPerSite, double terabytesPerSite) implements Priced {
        @Override
        public double dollarsPerMonth() {
            return sites
                    * (Catalog.EDGE_DOLLARS * serversPerSite + Catalog.EDGE_DOLLARS_PER_TERABYTE * terabytesPerSite);
        }
    }

    /**
     * A deployment.
     *
     * @param originServers at least 1
     * @param edges empty if the origin sends everything
     */
    public record Plan(int originServers, Optional<Edges> edges) implements Priced {
        public Plan {
            Objects.requireNonNull(edges, "edges");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.ORIGIN_DOLLARS * originServers
                    + edges.map(Edges::dollarsPerMonth).orElse(0.0);
        }
    }
}
