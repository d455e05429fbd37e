package capacity;

import dev.assay.labs.capacity.*;

/** Plans one tier of servers. */
final class WebsitePlanner {
    private WebsitePlanner() {}

    static Website.Plan plan(Website.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Find the requests per second at the peak, and return the servers that Sizing gives you for them.
        // STUB: throw new UnsupportedOperationException("WebsitePlanner.plan");
        double requestsPerDay = workload.visitsPerDay() * workload.requestsPerVisit();
        return new Website.Plan(Sizing.servers(Sizing.perSecondAtPeak(requestsPerDay, workload)));
        // END SOLUTION
    }
}
