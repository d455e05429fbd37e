package capacity;

import dev.assay.labs.capacity.*;
import java.util.Optional;

/** Plans the delivery of music. */
final class MusicPlanner {
    private MusicPlanner() {}

    static Music.Plan plan(Music.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // return new Music.Plan(12, Optional.of(new Music.Edges(20, 11, 40)));
        // STUB: throw new UnsupportedOperationException("MusicPlanner.plan");
        boolean allowsEdges = workload.maxCatalogAgeSeconds() >= Catalog.CACHE_AGE_SECONDS;
        return allowsEdges ? Sizing.cheaper(fromOrigin(workload), fromEdges(workload)) : fromOrigin(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    static Music.Plan fromOrigin(Music.Workload workload) {
        return new Music.Plan(Sizing.withSpareZone(origins(gigabits(workload))), Optional.empty());
    }

    /** A larger cache costs more at every site, and saves origin servers. */
    static Music.Plan fromEdges(Music.Workload workload) {
        Music.Plan best = fromEdges(workload, Music.CacheSize.PERCENT_1);
        for (Music.CacheSize size : Music.CacheSize.values()) {
            best = Sizing.cheaper(best, fromEdges(workload, size));
        }
        return best;
    }

    private static Music.Plan fromEdges(Music.Workload workload, Music.CacheSize size) {
        double perCity = gigabits(workload) / workload.cities();
        double misses = gigabits(workload) * size.missRatio();
        int inZone = Sizing.withSpareZone(origins(misses));
        int whenCold = origins(misses + perCity * (1 - size.missRatio()));
        int servers = Sizing.machines(perCity, Catalog.EDGE_GIGABITS_PER_SECOND);
        Music.Edges edges = new Music.Edges(workload.cities(), servers, size.share() * workload.catalogTerabytes());
        return new Music.Plan(Math.max(inZone, whenCold), Optional.of(edges));
    }

    private static int origins(double gigabitsPerSecond) {
        return Sizing.machines(gigabitsPerSecond, Catalog.ORIGIN_GIGABITS_PER_SECOND);
    }

    /** An hour of listening is 3,600 seconds of one stream. */
    private static double gigabits(Music.Workload workload) {
        double streams = Sizing.perSecondAtPeak(workload.listeningHoursPerDay() * 3_600, workload);
        return streams * workload.kilobitsPerSecond() / 1e6;
    }
    // END SOLUTION
}
