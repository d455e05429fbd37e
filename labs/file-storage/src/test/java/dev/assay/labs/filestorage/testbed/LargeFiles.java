package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedNotifier;
import dev.assay.simulator.service.World;
import java.util.Collections;

/** Commits files of several GiB. Their manifests repeat a chunk that declares 1 GiB, of which one byte is stored. */
public final class LargeFiles {
    private static final int GIB = 1 << 30;
    private static final String CONTENT = "x";
    private static final FileChunk CHUNK = new FileChunk(Cloud.DIGEST.sha256(Cloud.bytes(CONTENT)), GIB);

    private final Office office;
    private final int quotaGib;
    private int requests;
    private long commits;
    private long usedBytes;

    private LargeFiles(FileStorageSolution solution, Schedule schedule, int quotaGib) {
        World world = new World(Office.setup(solution, schedule));
        Cloud cloud = new Cloud(world, schedule, SimulatedNotifier.Quality.PERFECT, (long) quotaGib * GIB);
        this.office = new Office(solution, cloud);
        this.quotaGib = quotaGib;
        office.store(CONTENT);
    }

    /**
     * Fills a quota, exceeds it, shrinks a file and fills the quota again.
     *
     * @param quotaGib the quota in GiB, at least 8
     * @throws Violation if a commit has the wrong result or records the wrong usage
     */
    public static void check(FileStorageSolution solution, Schedule schedule, int quotaGib) {
        try {
            fillTwice(new LargeFiles(solution, schedule, quotaGib), quotaGib);
        } catch (Violation violation) {
            // The usual hint for a wrong usage is about the quota's row, which tests with small files cover.
            throw violation.withHint("An int overflows at 2 GiB. Keep sizes, the usage and their sums in a long.");
        }
    }

    private static void fillTwice(LargeFiles files, int quotaGib) {
        files.commit("a", 1);
        files.commit("b", 2);
        files.commit("c", quotaGib - 2);
        files.commit("c", quotaGib - 3);
        files.commit("d", 1);
        files.commit("d", 4);
        files.commit("c", 1);
        files.commit("d", quotaGib - 4);
        files.commit("a", 3);
    }

    private void commit(String path, int sizeGib) {
        FileEntry old = office.cloud().entry(path);
        long base = old == null ? 0 : old.version();
        Manifest manifest = new Manifest(Collections.nCopies(sizeGib, CHUNK), (long) sizeGib * GIB, CHUNK.hash());
        long usedAfter =
                usedBytes + manifest.size() - (old == null ? 0 : old.manifest().size());
        boolean fits = usedAfter <= (long) quotaGib * GIB;
        CommitResult expected = fits ? new Committed(base + 1, ++commits) : new CommitResult.QuotaExceeded(usedBytes);

        String id = "op" + ++requests;
        office.open(Cloud.owner(), Cloud.NS, id);
        CommitResult actual = office.commit(Cloud.owner(), new CommitRequest(Cloud.NS, path, base, manifest, id, id));
        Require.matches(
                "commit",
                "With files of several GiB, commit() did not accept exactly those that fit into the quota.",
                "With " + usedBytes / GIB + " of " + quotaGib + " GiB used, the result of committing " + sizeGib
                        + " GiB as " + path,
                expected,
                Office.fits(expected, actual) ? expected : actual);
        if (fits) {
            usedBytes = usedAfter;
        }
    }
}
