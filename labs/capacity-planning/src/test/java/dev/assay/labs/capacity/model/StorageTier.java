package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.FileStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Storage machines that keep each file as several parts. */
public record StorageTier(FileStorage.Workload workload, FileStorage.Plan plan) implements Model {
    private static final double RACK_SHARE = 0.02;

    @Override
    public Optional<Breach> refusal() {
        Refusals refusals = new Refusals();
        refusals.requireSome(plan.machines(), "machines");
        int parts = plan.redundancy().neededParts() + plan.redundancy().spareParts();
        requireSpare(Math.ceilDiv(parts, 3), "Files would be lost with a zone.", refusals);
        requireSpare(2, "Files would be lost with two machines.", refusals);
        return refusals.first();
    }

    @Override
    public BiConsumer<Moment, Run> start() {
        return this::step;
    }

    private void step(Moment now, Run run) {
        FileStorage.Redundancy redundancy = plan.redundancy();
        int needed = redundancy.neededParts();
        double terabytes = now.grown(workload.storedPetabytes()) * 1_000 * redundancy.overhead();
        Share ofAll = Share.even(plan.machines());
        run.load(now, Gauge.DISK, List.of(new Term("parts", terabytes, ofAll, Catalog.STORAGE_TERABYTES, " TB")));

        double uploads = now.perSecond(workload.uploadedTerabytesPerDay() * 1_000);
        double downloads = now.perSecond(workload.downloadedTerabytesPerDay() * 1_000);
        List<Term> traffic = new ArrayList<>();
        traffic.add(traffic("uploaded parts", uploads * redundancy.overhead(), now));
        if (now.isDuring(Scenario.ZONE)) {
            traffic.add(traffic("intact downloads", downloads * 2 / 3, now));
            traffic.add(traffic("reads for restored downloads", downloads / 3 * needed, now));
        } else {
            traffic.add(traffic("downloads", downloads, now));
        }
        if (now.isDuring(Scenario.REPAIR)) {
            double repaired = terabytes * 1_000 * RACK_SHARE / (workload.repairHours() * 3_600);
            traffic.add(traffic("repair reads", repaired * needed, now));
            traffic.add(traffic("repair writes", repaired, now));
        }
        run.load(now, Gauge.STORAGE, traffic);
    }

    private Term traffic(String label, double gigabytesPerSecond, Moment now) {
        Share share = Share.even(now.running(plan.machines()));
        return new Term(label, gigabytesPerSecond, share, Catalog.STORAGE_GIGABYTES_PER_SECOND, " GB/s");
    }

    private void requireSpare(int parts, String statement, Refusals refusals) {
        int spare = plan.redundancy().spareParts();
        refusals.require(
                parts <= spare,
                "redundancy",
                statement,
                "That takes %d parts, but %s can spare only %d.",
                parts,
                plan.redundancy(),
                spare);
    }
}
