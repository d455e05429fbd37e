package capacity;

import dev.assay.labs.capacity.*;

/** Plans one tier of servers. */
final class WebsitePlanner {
    private WebsitePlanner() {}

    static Website.Plan plan(Website.Workload workload) {
        double requestsPerDay = workload.visitsPerDay() * workload.requestsPerVisit();
        return new Website.Plan(Sizing.servers(Sizing.perSecondAtPeak(requestsPerDay, workload)));
    }
}
