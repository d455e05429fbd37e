package capacity;

import dev.assay.labs.capacity.*;

/** Plans the counting of ad clicks. */
final class AdClicksPlanner {
    private AdClicksPlanner() {}

    static AdClicks.Plan plan(AdClicks.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // Database database = new Database(Engine.WIDE_COLUMN, Key.AD, 13, 2, true);
        // STUB: // return new AdClicks.Plan(72, database, new Route.Primary(), new Route.AnyCopy());
        // STUB: throw new UnsupportedOperationException("AdClicksPlanner.plan");
        double shortestDelay = Catalog.QUEUE_DELAY_SECONDS + Catalog.MIN_WINDOW_SECONDS;
        boolean allowsMerging = workload.maxClickDelaySeconds() >= shortestDelay;
        return allowsMerging ? Sizing.cheaper(scattered(workload), merged(workload)) : scattered(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    /** Click ids have no hot value. In return, a report asks every shard. */
    static AdClicks.Plan scattered(AdClicks.Workload workload) {
        DatabaseLoad raw = new DatabaseLoad(gigabytes(workload), clicks(workload), 0, reports(workload));
        return with(raw.cheapest(Engine.WIDE_COLUMN, Key.CLICK, true), new Route.Primary(), workload);
    }

    /** Few salts need more partitions, and many need more writes. A long window leaves no time for a backlog. */
    static AdClicks.Plan merged(AdClicks.Workload workload) {
        double seconds = workload.maxClickDelaySeconds() - Catalog.QUEUE_DELAY_SECONDS;
        int evenPartitions = Sizing.machines(clicks(workload), Catalog.PARTITION_REQUESTS_PER_SECOND);
        AdClicks.Plan best = merged(workload, seconds, evenPartitions);
        for (int salts = evenPartitions; salts > evenPartitions * workload.topAdShare(); salts /= 2) {
            best = Sizing.cheaper(best, merged(workload, seconds, salts));
            best = Sizing.cheaper(best, merged(workload, seconds / 2, salts));
        }
        return best;
    }

    private static AdClicks.Plan merged(AdClicks.Workload workload, double windowSeconds, int salts) {
        double clicks = clicks(workload);
        double hot = clicks * workload.topAdShare();
        double room = Catalog.MAX_LOAD * Catalog.PARTITION_REQUESTS_PER_SECOND - hot / salts;
        int partitions = Math.max(salts, (int) Math.ceil((clicks - hot) / room));
        double backlogSeconds = workload.maxClickDelaySeconds() - Catalog.QUEUE_DELAY_SECONDS - windowSeconds;
        double drain = Draining.slowestRate(clicks, workload, backlogSeconds);
        int workers = Sizing.withSpareZone(Draining.workers(drain, 0));
        Route.Queued queue = new Route.Queued(Key.AD, true, partitions, workers, drain);
        double sums = Math.min(drain, workload.activeAds() * salts / windowSeconds);
        DatabaseLoad counts = new DatabaseLoad(gigabytes(workload), sums, reports(workload), 0);
        Route click = new Route.Merged(queue, windowSeconds, salts);
        return with(counts.cheapest(Engine.WIDE_COLUMN, Key.AD, true), click, workload);
    }

    private static AdClicks.Plan with(Database database, Route click, AdClicks.Workload workload) {
        int servers = Sizing.servers(clicks(workload) + reports(workload));
        return new AdClicks.Plan(servers, database, click, new Route.AnyCopy());
    }

    private static double gigabytes(AdClicks.Workload workload) {
        return workload.storedGigabytes() * workload.growthFactor();
    }

    private static double clicks(AdClicks.Workload workload) {
        return Sizing.perSecondAtPeak(workload.clicksPerDay(), workload);
    }

    private static double reports(AdClicks.Workload workload) {
        return Sizing.perSecondAtPeak(workload.reportsPerDay(), workload);
    }
    // END SOLUTION
}
