// BEGIN SOLUTION
package capacity;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Demand;

/** How fast a queue's workers must be. */
final class Draining {
    private Draining() {}

    /** The lowest drain rate at which the backlog adds at most this delay, and is gone by the end of the run. */
    static double slowestRate(double atPeak, Demand demand, double backlogSeconds) {
        double duringPeak = atPeak * Catalog.PEAK_SECONDS;
        double afterPeak = atPeak / demand.peakFactor() * Catalog.SECONDS_AFTER_PEAK;
        double forDelay = duringPeak / (Catalog.PEAK_SECONDS + backlogSeconds);
        double forEmptying = (duringPeak + afterPeak) / (Catalog.PEAK_SECONDS + Catalog.SECONDS_AFTER_PEAK);
        return Math.max(forDelay, forEmptying);
    }

    /** The workers for a rate, if each request waits this long for a provider. */
    static int workers(double rate, double callSeconds) {
        double forRequests = rate / Catalog.SERVER_REQUESTS_PER_SECOND;
        return (int) Math.ceil(Math.max(forRequests, rate * callSeconds / Catalog.SERVER_CALLS_IN_FLIGHT));
    }
}
// END SOLUTION
