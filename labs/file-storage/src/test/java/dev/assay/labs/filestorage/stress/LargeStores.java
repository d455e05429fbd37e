package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Keys;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Stores that do not fit on one page, whatever page size the solution has chosen. */
@Part(id = Part.STRESS, title = "Stress")
final class LargeStores {
    private static final int MAX_FILLED_ROWS = 100_000;
    private static final int MAX_LISTED_CHUNKS = 1_000;

    @Test
    @Check(
            id = "X17",
            title = "A collection in a store with more rows and chunks than its largest page",
            hint = "A larger limit does not replace paging. Continue each scan and list until a page is not full.",
            hintFor = {"J1", "session", "garbage"})
    void collection(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud small = cloud(solution, schedule);
            collectBehind(0, solution, small);
            collectBehind(small.store().maxScanLimit(MAX_FILLED_ROWS), solution, cloud(solution, schedule));
        });
    }

    /** Stores a file, an expired upload and a garbage chunk, each of which sorts after a full page of its table. */
    private static void collectBehind(int rows, FileStorageSolution solution, Cloud cloud) {
        SimulatedStore store = cloud.store();
        List<FileChunk> chunks = fillChunks(cloud);
        for (int seq = 1; seq <= rows + 1; seq++) {
            String name = Keys.number(seq);
            FileEntry entry = new FileEntry(1, seq <= rows ? null : new Manifest(chunks, chunks.size(), hash(0)));
            store.seed(Schema.NAMESPACES, name, new NamespaceRow(Cloud.OWNER, 0));
            store.seed(Schema.FILES, Schema.fileId(Cloud.NS, name), entry);
            store.seed(Schema.JOURNAL, Schema.journalId(Cloud.NS, seq), new Change(seq, name, entry));
            store.seed(Schema.UPLOADS, name, new UploadRow(Cloud.NS, UploadState.DONE, 0));
        }
        store.seed(Schema.NAMESPACES, Cloud.NS, new NamespaceRow(Cloud.OWNER, rows + 1));
        store.seed(Schema.UPLOADS, "old", new UploadRow(Cloud.NS, UploadState.OPEN, 0));
        Office office = new Office(solution, cloud);
        office.store("garbage");
        Instance machine = cloud.world().instance("collector");
        GarbageCollector collector = cloud.collector(solution, machine);
        for (int i = 0; i < 2; i++) {
            cloud.world().runFor(Garbage.EXPIRY_MS);
            office.answer(ServiceStress.collect(collector, machine));
        }
        Require.that(
                "J1",
                chunks.stream().allMatch(chunk -> cloud.blobs().has(Schema.chunkKey(chunk.hash()))),
                "collect() deleted chunks of a current file whose rows are not on the first page of their tables.",
                "collect() deleted chunks of the current file \"" + Schema.fileId(Cloud.NS, Keys.number(rows + 1L))
                        + "\", which comes after " + rows + " other rows.");
        Require.that(
                "session",
                store.committed(Schema.UPLOADS, "old").value().state() == UploadState.ABORTED,
                "collect() did not abort an old upload whose row is not on the first page. Such an upload can still"
                        + " commit a file whose chunks have been deleted.",
                "collect() did not abort an old upload that comes after " + (rows + 1) + " other rows.");
        Garbage.requireClean(cloud, "behind " + chunks.size() + " chunks that are in use");
    }

    @Test
    @Check(
            id = "X18",
            title = "A commit in a store with more chunks than one list returns",
            hint = "Check each chunk of the manifest with touch(). One call of list() does not return all chunks.",
            hintFor = "commit")
    void commit(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            fillChunks(cloud);
            Require.that(
                    "commit",
                    new Office(solution, cloud).put(Cloud.owner(), "f", 0, "content", "op") instanceof Committed,
                    "commit() refused a file whose chunk is stored among more than 1,000 others.");
        });
    }

    private static Cloud cloud(FileStorageSolution solution, Schedule schedule) {
        return new Cloud(new World(Office.setup(solution, schedule)), schedule);
    }

    /** Stores a full page of chunks, whose keys sort before those of real contents. */
    private static List<FileChunk> fillChunks(Cloud cloud) {
        List<FileChunk> chunks = IntStream.rangeClosed(1, MAX_LISTED_CHUNKS)
                .mapToObj(i -> new FileChunk(hash(i), 1))
                .toList();
        chunks.forEach(chunk -> cloud.blobs().seed(Schema.chunkKey(chunk.hash()), new byte[1]));
        return chunks;
    }

    private static String hash(int number) {
        return "0".repeat(45) + Keys.number(number);
    }
}
