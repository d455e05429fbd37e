package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * The contents of users' files, on storage machines. Clients talk to these machines directly, so the plan has no
 * servers and no database.
 *
 * <p><b>Parts.</b> A file is stored as several parts, which are spread evenly over the zones. Any {@link
 * Redundancy#neededParts} of them restore it. A file must survive the loss of a zone, and the loss of any two machines.
 *
 * <p><b>Traffic.</b> All traffic is divided evenly among the running machines. An upload writes all parts of its file.
 * A download reads as many bytes as it returns.
 *
 * <p>There are two disturbances:
 *
 * <ul>
 *   <li>A zone is lost. A third of the downloaded bytes must then be restored, and each of those costs a read of {@code
 *       neededParts} bytes.
 *   <li>A rack with 2 % of the stored parts has been replaced by an empty one. The repair runs at the constant rate
 *       that finishes it in {@code repairHours}. Each repaired byte costs a read of {@code neededParts} bytes, and a
 *       write of one. All machines are running, and downloads cost no more than usual.
 * </ul>
 */
public final class FileStorage {
    private FileStorage() {}

    /**
     * Today's demand.
     *
     * @param storedPetabytes the size of all files, without redundancy, from 3 to 30
     * @param uploadedTerabytesPerDay from 20 to 200
     * @param downloadedTerabytesPerDay from 100 to 3,000
     * @param repairHours how long a repair may take, from 6 to 24, or 1 in a strict workload
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double storedPetabytes,
            double uploadedTerabytesPerDay,
            double downloadedTerabytesPerDay,
            double repairHours,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /** The ways to store a file. */
    public enum Redundancy {
        /** Two whole copies. */
        TWO_COPIES(1, 1),
        /** Three whole copies. */
        THREE_COPIES(1, 2),
        /** An erasure code with six data parts and three parity parts. */
        CODE_6_3(6, 3),
        /** An erasure code with ten data parts and four parity parts. */
        CODE_10_4(10, 4);

        private final int neededParts;
        private final int spareParts;

        Redundancy(int neededParts, int spareParts) {
            this.neededParts = neededParts;
            this.spareParts = spareParts;
        }

        /** How many parts it takes to restore a file, or any one of its parts. */
        public int neededParts() {
            return neededParts;
        }

        /** How many parts a file can lose. */
        public int spareParts() {
            return spareParts;
        }

        /** The bytes that are stored for each byte of a file. */
        public double overhead() {
            return (double) (neededParts + spareParts) / neededParts;
        }
    }

    /**
     * A deployment.
     *
     * @param machines at least 1
     * @param redundancy how each file is stored
     */
    public record Plan(int machines, Redundancy redundancy) implements Priced {
        public Plan {
            Objects.requireNonNull(redundancy, "redundancy");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.STORAGE_DOLLARS * machines;
        }
    }
}
