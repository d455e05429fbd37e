package capacity;

import dev.assay.labs.capacity.*;

/** The arithmetic that every case needs. */
final class Sizing {
    private Sizing() {}

    /** The rate per second during next year's peak, for something that happens {@code perDay} times a day today. */
    static double perSecondAtPeak(double perDay, Demand demand) {
        // BEGIN SOLUTION
        // STUB: // TODO Turn the daily total into a rate, and apply the peak and the growth.
        // STUB: throw new UnsupportedOperationException("Sizing.perSecondAtPeak");
        return perDay / 86_400 * demand.peakFactor() * demand.growthFactor();
        // END SOLUTION
    }

    /** The fewest machines, at least 1, that carry a load without using more than 80 % of their capacity. */
    static int machines(double load, double capacityOfOne) {
        // BEGIN SOLUTION
        // STUB: // TODO Divide the load by the part of a machine that you may use, and round up.
        // STUB: throw new UnsupportedOperationException("Sizing.machines");
        return Math.max(1, (int) Math.ceil(load / (capacityOfOne * Catalog.MAX_LOAD)));
        // END SOLUTION
    }

    /** The fewest machines of which a lost zone leaves {@code needed}. */
    static int withSpareZone(int needed) {
        // BEGIN SOLUTION
        // STUB: // TODO A lost zone takes a third of the machines, rounded up. To keep 5, you need 8.
        // STUB: throw new UnsupportedOperationException("Sizing.withSpareZone");
        return Math.ceilDiv(3 * needed, 2);
        // END SOLUTION
    }

    /** The servers for this many requests per second, of all operations together. */
    static int servers(double requestsPerSecond) {
        return withSpareZone(machines(requestsPerSecond, Catalog.SERVER_REQUESTS_PER_SECOND));
    }

    /** The plan or part with the lower price. */
    static <P extends Priced> P cheaper(P one, P other) {
        return one.dollarsPerMonth() <= other.dollarsPerMonth() ? one : other;
    }
}
