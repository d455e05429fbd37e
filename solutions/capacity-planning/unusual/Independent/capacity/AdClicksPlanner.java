package capacity;

import capacity.Sizing.Traffic;
import dev.assay.labs.capacity.*;

/** Plans the counting of ad clicks. */
final class AdClicksPlanner {
    private AdClicksPlanner() {}

    static AdClicks.Plan plan(AdClicks.Workload workload) {
        double clicks = Sizing.perSecondAtPeak(workload.clicksPerDay(), workload);
        double reports = Sizing.perSecondAtPeak(workload.reportsPerDay(), workload);
        double gigabytes = workload.storedGigabytes() * workload.growthFactor();
        int servers = Sizing.servers(clicks + reports);
        Database byClick = Sizing.database(
                Engine.WIDE_COLUMN, Key.CLICK, true, gigabytes, Traffic.even(clicks), Traffic.everyShard(reports));
        AdClicks.Plan direct = new AdClicks.Plan(servers, byClick, new Route.Primary(), new Route.AnyCopy());
        double window = workload.maxClickDelaySeconds() - Catalog.QUEUE_DELAY_SECONDS;
        if (window < Catalog.MIN_WINDOW_SECONDS) {
            return direct;
        }

        // With as many salts as partitions, the hot ad is spread as evenly as the others.
        int partitions = Sizing.machines(clicks, Catalog.PARTITION_REQUESTS_PER_SECOND);
        int salts = partitions;
        int workers = Sizing.withSpareZone((int) Math.ceil(clicks / Catalog.SERVER_REQUESTS_PER_SECOND));
        Route.Queued queue = new Route.Queued(Key.AD, true, partitions, workers, Double.POSITIVE_INFINITY);
        double sums = Math.min(clicks, workload.activeAds() * salts / window);
        Database byAd =
                Sizing.database(Engine.WIDE_COLUMN, Key.AD, true, gigabytes, Traffic.even(sums), Traffic.even(reports));
        AdClicks.Plan merged =
                new AdClicks.Plan(servers, byAd, new Route.Merged(queue, window, salts), new Route.AnyCopy());
        return Sizing.cheaper(direct, merged);
    }
}
