package capacity;

import dev.assay.labs.capacity.*;

/** Plans the storage of users' files. */
final class FileStoragePlanner {
    private FileStoragePlanner() {}

    static FileStorage.Plan plan(FileStorage.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // return new FileStorage.Plan(125, FileStorage.Redundancy.CODE_6_3);
        // STUB: throw new UnsupportedOperationException("FileStoragePlanner.plan");
        return Sizing.cheaper(copied(workload), coded(workload));
        // END SOLUTION
    }
    // BEGIN SOLUTION

    static FileStorage.Plan copied(FileStorage.Workload workload) {
        return with(FileStorage.Redundancy.THREE_COPIES, workload);
    }

    static FileStorage.Plan coded(FileStorage.Workload workload) {
        return with(FileStorage.Redundancy.CODE_6_3, workload);
    }

    private static FileStorage.Plan with(FileStorage.Redundancy redundancy, FileStorage.Workload workload) {
        int parts = redundancy.neededParts();
        double terabytes = workload.storedPetabytes() * 1_000 * workload.growthFactor() * redundancy.overhead();
        double written = gigabytesPerSecond(workload.uploadedTerabytesPerDay(), workload) * redundancy.overhead();
        double read = gigabytesPerSecond(workload.downloadedTerabytesPerDay(), workload);
        double repaired = 0.02 * terabytes * 1_000 / (workload.repairHours() * 3_600);

        int forDisks = Sizing.machines(terabytes, Catalog.STORAGE_TERABYTES);
        int inZone = Sizing.withSpareZone(forTraffic(written + read * (2 + parts) / 3));
        int inRepair = forTraffic(written + read + repaired * (parts + 1));
        return new FileStorage.Plan(Math.max(forDisks, Math.max(inZone, inRepair)), redundancy);
    }

    private static double gigabytesPerSecond(double terabytesPerDay, Demand demand) {
        return Sizing.perSecondAtPeak(terabytesPerDay * 1_000, demand);
    }

    private static int forTraffic(double gigabytesPerSecond) {
        return Sizing.machines(gigabytesPerSecond, Catalog.STORAGE_GIGABYTES_PER_SECOND);
    }
    // END SOLUTION
}
