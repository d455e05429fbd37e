package capacity;

import dev.assay.labs.capacity.*;

/** Plans the storage of users' files. */
final class FileStoragePlanner {
    private FileStoragePlanner() {}

    static FileStorage.Plan plan(FileStorage.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // return new FileStorage.Plan(125, FileStorage.Redundancy.CODE_6_3);
        throw new UnsupportedOperationException("FileStoragePlanner.plan");
    }
}
