package capacity;

import dev.assay.labs.capacity.*;
import java.util.Optional;

/** Plans the delivery of music. */
final class MusicPlanner {
    private MusicPlanner() {}

    static Music.Plan plan(Music.Workload workload) {
        double streams = Sizing.perSecondAtPeak(workload.listeningHoursPerDay() * 3_600, workload);
        double gigabits = streams * workload.kilobitsPerSecond() / 1e6;
        Music.Plan best = new Music.Plan(Sizing.withSpareZone(origin(gigabits)), Optional.empty());
        if (workload.maxCatalogAgeSeconds() < Catalog.CACHE_AGE_SECONDS) {
            return best;
        }

        double perSite = gigabits / workload.cities();
        int serversPerSite = Sizing.machines(perSite, Catalog.EDGE_GIGABITS_PER_SECOND);
        for (Music.CacheSize size : Music.CacheSize.values()) {
            int forZone = Sizing.withSpareZone(origin(gigabits * size.missRatio()));
            int forRestart = origin(perSite + (gigabits - perSite) * size.missRatio());
            Music.Edges edges =
                    new Music.Edges(workload.cities(), serversPerSite, workload.catalogTerabytes() * size.share());
            best = Sizing.cheaper(best, new Music.Plan(Math.max(forZone, forRestart), Optional.of(edges)));
        }
        return best;
    }

    private static int origin(double gigabitsPerSecond) {
        return Sizing.machines(gigabitsPerSecond, Catalog.ORIGIN_GIGABITS_PER_SECOND);
    }
}
