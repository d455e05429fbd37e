package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Music;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Origin servers that send music, perhaps through edge sites. */
public record Delivery(Music.Workload workload, Music.Plan plan) implements Model {
    @Override
    public Optional<Breach> refusal() {
        Refusals refusals = new Refusals();
        refusals.requireSome(plan.originServers(), "origin servers");
        plan.edges().ifPresent(edges -> check(edges, refusals));
        return refusals.first();
    }

    private void check(Music.Edges edges, Refusals refusals) {
        refusals.require(
                edges.sites() == workload.cities(),
                "range",
                "The number of edge sites was not the number of cities.",
                "There were %d sites for %d cities.",
                edges.sites(),
                workload.cities());
        refusals.requireSome(edges.serversPerSite(), "edge servers at each site");
        refusals.require(
                size(edges).isPresent(),
                "range",
                "An edge cache did not have room for 1 % of the catalog.",
                "It had %s TB.",
                edges.terabytesPerSite());
        refusals.require(
                Catalog.CACHE_AGE_SECONDS <= workload.maxCatalogAgeSeconds(),
                "freshness",
                "The plan made data older than the workload allows.",
                "The catalog may be %,.0f s old, but an edge cache makes it %,.0f s old.",
                workload.maxCatalogAgeSeconds(),
                Catalog.CACHE_AGE_SECONDS);
    }

    /** The largest size that fits. */
    private Optional<Music.CacheSize> size(Music.Edges edges) {
        double share = edges.terabytesPerSite() / workload.catalogTerabytes();
        return Stream.of(Music.CacheSize.values())
                .filter(size -> Double.isFinite(share) && !Run.exceeds(size.share(), share))
                .reduce((_, larger) -> larger);
    }

    @Override
    public BiConsumer<Moment, Run> start() {
        if (plan.edges().isEmpty()) {
            return (now, run) -> run.load(now, Gauge.ORIGIN, List.of(fromOrigin("streams", gigabits(now), now)));
        }
        Music.Edges edges = plan.edges().orElseThrow();
        double missRatio = size(edges).orElseThrow().missRatio();
        return (now, run) -> stepWithEdges(edges, missRatio, now, run);
    }

    private void stepWithEdges(Music.Edges edges, double missRatio, Moment now, Run run) {
        double perSite = gigabits(now) / edges.sites();
        Share share = Share.even(edges.serversPerSite());
        run.load(
                now,
                Gauge.EDGE,
                List.of(new Term("one city", perSite, share, Catalog.EDGE_GIGABITS_PER_SECOND, " Gbit/s")));
        List<Term> misses = now.isDuring(Scenario.COLD)
                ? List.of(
                        fromOrigin("the empty site", perSite, now),
                        fromOrigin("misses elsewhere", perSite * (edges.sites() - 1) * missRatio, now))
                : List.of(fromOrigin("misses", gigabits(now) * missRatio, now));
        run.load(now, Gauge.ORIGIN, misses);
    }

    /** What all listeners receive per second. */
    private double gigabits(Moment now) {
        double streams = now.perSecond(workload.listeningHoursPerDay() * 3_600);
        return streams * workload.kilobitsPerSecond() / 1_000_000;
    }

    private Term fromOrigin(String label, double gigabitsPerSecond, Moment now) {
        Share share = Share.even(now.running(plan.originServers()));
        return new Term(label, gigabitsPerSecond, share, Catalog.ORIGIN_GIGABITS_PER_SECOND, " Gbit/s");
    }
}
