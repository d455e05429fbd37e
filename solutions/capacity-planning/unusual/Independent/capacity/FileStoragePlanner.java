package capacity;

import dev.assay.labs.capacity.*;

/** Plans the storage of users' files. */
final class FileStoragePlanner {
    private static final double RACK_SHARE = 0.02;

    private FileStoragePlanner() {}

    /** Two copies do not survive two lost machines, and a lost zone takes five parts of the 10 + 4 code. */
    static FileStorage.Plan plan(FileStorage.Workload workload) {
        return Sizing.cheaper(
                plan(workload, FileStorage.Redundancy.THREE_COPIES), plan(workload, FileStorage.Redundancy.CODE_6_3));
    }

    private static FileStorage.Plan plan(FileStorage.Workload workload, FileStorage.Redundancy redundancy) {
        double terabytes = workload.storedPetabytes() * 1_000 * workload.growthFactor() * redundancy.overhead();
        int needed = redundancy.neededParts();
        // All traffic is in gigabytes a second.
        double uploads =
                Sizing.perSecondAtPeak(workload.uploadedTerabytesPerDay() * 1_000, workload) * redundancy.overhead();
        double downloads = Sizing.perSecondAtPeak(workload.downloadedTerabytesPerDay() * 1_000, workload);
        double degradedDownloads = downloads * (2 + needed) / 3;
        double repair = terabytes * 1_000 * RACK_SHARE / (workload.repairHours() * 3_600) * (needed + 1);

        int forDisks = Sizing.machines(terabytes, Catalog.STORAGE_TERABYTES);
        int forZone = Sizing.withSpareZone(
                Sizing.machines(uploads + degradedDownloads, Catalog.STORAGE_GIGABYTES_PER_SECOND));
        int forRepair = Sizing.machines(uploads + downloads + repair, Catalog.STORAGE_GIGABYTES_PER_SECOND);
        return new FileStorage.Plan(Math.max(forDisks, Math.max(forZone, forRepair)), redundancy);
    }
}
