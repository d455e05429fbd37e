package dev.assay.labs.capacity;

/**
 * One tier of servers, without a database. The only disturbance is a lost zone. There is only one architecture, so the
 * budget is also the target.
 */
public final class Website {
    private Website() {}

    /**
     * Today's demand.
     *
     * @param visitsPerDay from 20,000,000 to 500,000,000
     * @param requestsPerVisit from 10 to 40
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(double visitsPerDay, double requestsPerVisit, double peakFactor, double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     */
    public record Plan(int servers) implements Priced {
        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers;
        }
    }
}
