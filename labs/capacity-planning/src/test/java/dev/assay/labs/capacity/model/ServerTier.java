package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Website;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The servers of a website. */
public record ServerTier(Website.Workload workload, Website.Plan plan) implements Model {
    @Override
    public Optional<Breach> refusal() {
        Refusals refusals = new Refusals();
        refusals.requireSome(plan.servers(), "servers");
        return refusals.first();
    }

    @Override
    public BiConsumer<Moment, Run> start() {
        return (now, run) -> {
            double rate = now.perSecond(workload.visitsPerDay() * workload.requestsPerVisit());
            Share share = Share.even(now.running(plan.servers()));
            run.load(
                    now,
                    Gauge.SERVERS,
                    List.of(new Term("requests", rate, share, Catalog.SERVER_REQUESTS_PER_SECOND, "/s")));
        };
    }
}
