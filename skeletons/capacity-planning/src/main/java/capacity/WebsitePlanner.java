package capacity;

import dev.assay.labs.capacity.*;

/** Plans one tier of servers. */
final class WebsitePlanner {
    private WebsitePlanner() {}

    static Website.Plan plan(Website.Workload workload) {
        // TODO Find the requests per second at the peak, and return the servers that Sizing gives you for them.
        throw new UnsupportedOperationException("WebsitePlanner.plan");
    }
}
