package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.CopyPart;
import dev.assay.labs.filestorage.DataPlane;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadPart;
import dev.assay.labs.filestorage.testbed.Chunkers;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Device;
import dev.assay.labs.filestorage.testbed.Lounge;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The first examples of each step. The hidden tests check the same rules with other inputs and more faults. */
@Part(id = "P", title = "Public tests")
final class FileStorageTest {
    private static Cloud cloud(FileStorageSolution solution, Schedule schedule) {
        World.Setup setup = World.Setup.quiet(schedule, solution.getClass().getPackageName());
        return new Cloud(new World(setup.withLatency(Latency.millis(1, 5))), schedule);
    }

    private static <R> R answer(Cloud cloud, Instance instance, Callable<R> body) {
        return cloud.world().await(instance.begin("request", body), 60_000);
    }

    private static CommitResult commit(
            Cloud cloud, FileService service, String path, long base, String content, String op) {
        byte[] data = Cloud.bytes(content);
        Manifest manifest = Cloud.manifest(data);
        Instance instance = cloud.world().instance("service " + op);
        return answer(cloud, instance, () -> {
            service.openUpload(Cloud.owner(), Cloud.NS, op);
            cloud.blobs().put(Schema.chunkKey(manifest.hash()), data);
            return service.commit(Cloud.owner(), new CommitRequest(Cloud.NS, path, base, manifest, op, op));
        });
    }

    private static Device device(FileStorageSolution solution, Cloud cloud, String name) {
        FileService service = cloud.service(solution, cloud.world().instance("service of " + name));
        return new Device(cloud, name, service, Latency.millis(1, 20),
                data -> solution.uploader(data, Chunkers.atMost(solution, 16), Cloud.DIGEST), solution::syncEngine);
    }

    /** The contents of a device's files, by path. */
    private static Map<String, String> texts(Device device) {
        return device.folder().tree().keySet().stream().collect(Collectors.toMap(
                path -> path, path -> new String(device.folder().shown(path), StandardCharsets.UTF_8)));
    }

    @Test
    @Check(
            id = "P1",
            title = "Ten bytes in chunks of four",
            hint = "The last chunk contains the remaining bytes. Empty data has no chunks.",
            hintFor = "cuts")
    void fixed(FileStorageSolution solution) {
        Require.equal(
                "cuts",
                "The result of cuts() for 10 bytes in chunks of 4",
                "[4, 8, 10]",
                Arrays.toString(solution.fixedChunker(4).cuts(new byte[10])));
        Require.equal("cuts", "The result of cuts() for empty data", "[]",
                Arrays.toString(solution.fixedChunker(4).cuts(new byte[0])));
    }

    @Test
    @Check(
            id = "P2",
            title = "The content determines where chunks end",
            hint = "A chunk has at least min and at most max bytes. Only the last one may be shorter.",
            hintFor = "cuts")
    void content(FileStorageSolution solution) {
        byte[] data = new byte[400_000];
        long state = 1;
        for (int i = 0; i < 300_000; i++) {
            state = state * 6364136223846793005L + 1442695040888963407L;
            data[i] = (byte) (state >>> 56);
        }
        int from = 0;
        for (int end : solution.contentChunker(new CdcParams(2_048, 8_192, 65_536)).cuts(data)) {
            int length = end - from;
            Require.that("cuts", length <= 65_536 && (length >= 2_048 || end == data.length),
                    "A chunk was longer than max, or shorter than min without being the last.",
                    "cuts() must make chunks of 2048 to 65536 bytes, but one has " + length + ".");
            from = end;
        }
        Require.equal("cuts", "The last offset that cuts() returns", data.length, from);
    }

    @Test
    @Check(
            id = "P3",
            title = "One new chunk between two old ones gives three parts",
            hint = "Copy every chunk that the old file has, at whatever offset.",
            hintFor = "plan")
    void plan(FileStorageSolution solution) {
        int size = 5 << 20;
        List<FileChunk> before = List.of(new FileChunk("a", size), new FileChunk("b", size), new FileChunk("c", 100));
        List<FileChunk> after = List.of(new FileChunk("b", size), new FileChunk("n", size), new FileChunk("c", 100));
        Require.equal(
                "plan",
                "The result of plan()",
                List.of(new CopyPart(size, size), new UploadPart(size, size), new CopyPart(2L * size, 100)),
                solution.partPlanner().plan(before, after, new PartLimits(size, 5L << 30, 10_000)));
    }

    @Test
    @Check(
            id = "P4",
            title = "An upload sends the missing chunks and retries failed calls",
            hint = "Send each distinct missing chunk once, and make up to three attempts at each call.",
            hintFor = "upload")
    void upload(FileStorageSolution solution) {
        Map<String, byte[]> stored = new HashMap<>();
        int[] calls = new int[1];
        DataPlane data = new DataPlane() {
            @Override
            public Set<String> missing(String uploadId, List<String> hashes) {
                return hashes.stream().filter(hash -> !stored.containsKey(hash)).collect(Collectors.toSet());
            }

            @Override
            public void putChunk(String uploadId, String hash, byte[] bytes) {
                if (calls[0]++ < 2) {
                    throw new OutcomeUnknown("putChunk");
                }
                stored.put(hash, bytes.clone());
            }

            @Override
            public Optional<byte[]> getChunk(String hash) {
                return Optional.ofNullable(stored.get(hash));
            }
        };
        byte[] content = Cloud.bytes("aaaabbbbaaaacc");
        Chunker chunker = Chunkers.fixedOr(solution, 4, _ -> new int[] {4, 8, 12, 14});
        Manifest manifest = solution.uploader(data, chunker, Cloud.DIGEST).upload("u1", content);
        Require.equal(
                "manifest",
                "The list of chunk lengths in the manifest that upload() returns",
                List.of(4, 4, 4, 2),
                manifest.chunks().stream().map(FileChunk::length).toList());
        Require.equal("manifest", "The hash in the manifest of an upload", Cloud.DIGEST.sha256(content),
                manifest.hash());
        Require.equal("upload", "The number of chunks that upload() has stored", 3, stored.size());
        Require.equal("upload", "For three distinct chunks and two failed calls, the number of putChunk() calls", 5,
                calls[0]);
    }

    @Test
    @Check(
            id = "P5",
            title = "Two commits and their journal entries",
            hint = "Versions are numbered per file, and journal entries per namespace.",
            hintFor = "commit")
    void commits(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            FileService service = cloud.service(solution, cloud.world().instance("clock"));
            Require.equal(
                    "commit",
                    "The result of commit() for a new file",
                    new Committed(1, 1),
                    commit(cloud, service, "a.txt", 0, "one", "op1"));
            Require.equal(
                    "commit",
                    "The result of commit() for an edit of version 1",
                    new Committed(2, 2),
                    commit(cloud, service, "a.txt", 1, "two", "op2"));
            cloud.store().seed(Schema.NAMESPACES, "work", new NamespaceRow(Cloud.OWNER, 0));
            CommitResult elsewhere = answer(cloud, cloud.world().instance("service op3"), () -> {
                service.openUpload(Cloud.owner(), "work", "op3");
                Manifest stored = Cloud.manifest(Cloud.bytes("two"));
                return service.commit(Cloud.owner(), new CommitRequest("work", "b.txt", 0, stored, "op3", "op3"));
            });
            Require.equal("commit", "The result of the first commit() to another namespace", new Committed(1, 1),
                    elsewhere);
            List<Change> changes =
                    answer(cloud, cloud.world().instance("reader"), () -> service.changes(Cloud.owner(), Cloud.NS, 1,
                            10));
            Require.equal("changes", "The result of changes() with afterSeq = 1",
                    List.of(new Change(2, "a.txt", new FileEntry(2, Cloud.manifest(Cloud.bytes("two"))))), changes);
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "A commit based on an old version gets a conflict",
            hint = "First return the stored result if the opId is in Schema.OPERATIONS. Otherwise compare baseVersion"
                    + " with the current version.",
            hintFor = "commit")
    void conflict(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            FileService service = cloud.service(solution, cloud.world().instance("clock"));
            commit(cloud, service, "a.txt", 0, "one", "op1");
            commit(cloud, service, "a.txt", 1, "two", "op2");
            Require.equal("commit", "The result of commit() on version 1 of a file at version 2",
                    new CommitResult.Conflict(2),
                    commit(cloud, service, "a.txt", 1, "three", "op3"));
            Require.equal("commit", "The result of commit() for an opId that was already committed", new Committed(2,
                    2),
                    commit(cloud, service, "a.txt", 1, "two", "op2"));
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "A file saved on one device appears on the other",
            schedules = 1,
            hint = "syncOnce() must apply the remote changes and then commit the local ones, including deletions. Each"
                    + " commit needs an opId that no device has used before.",
            hintFor = "J3")
    void twoDevices(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            Device one = device(solution, cloud, "laptop").syncEvery(1_000);
            Device other = device(solution, cloud, "phone").syncEvery(1_000);
            one.folder().save("a.txt", Cloud.bytes("a text of more than one chunk"));
            cloud.world().runFor(10_000);
            Require.equal("J3", "After the laptop saved a.txt and both devices ran syncOnce(), the phone's folder",
                    Map.of("a.txt", "a text of more than one chunk"), texts(other));
            other.folder().save("a.txt", Cloud.bytes("the phone's edit of that text"));
            cloud.world().runFor(10_000);
            Require.equal("J3", "After the phone edited a.txt and both devices ran syncOnce(), the laptop's folder",
                    Map.of("a.txt", "the phone's edit of that text"), texts(one));
            one.folder().remove("a.txt");
            cloud.world().runFor(10_000);
            Require.equal("J3", "After the laptop deleted a.txt and both devices ran syncOnce(), the phone's folder",
                    Map.of(), texts(other));
        });
    }

    @Test
    @Check(
            id = "P8",
            title = "Two devices edit the same file while one is offline, and a conflict copy is kept",
            schedules = 1,
            hint = "The remote version keeps the path. Save the local content under a different name first.",
            hintFor = {"J2", "J3"})
    void offline(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            Device one = device(solution, cloud, "laptop").syncEvery(1_000);
            Device other = device(solution, cloud, "phone").syncEvery(1_000);
            one.folder().save("a.txt", Cloud.bytes("first"));
            cloud.world().runFor(10_000);
            other.line().isDown(10_000, 30_000);
            other.folder().save("a.txt", Cloud.bytes("on the phone"));
            one.folder().save("a.txt", Cloud.bytes("on the laptop"));
            cloud.world().runFor(30_000);
            Require.equal("J3", "After the conflict, a.txt on the phone, which gets the content that was committed"
                    + " first,", "on the laptop", texts(other).get("a.txt"));
            Require.that(
                    "J2",
                    texts(other).containsValue("on the phone"),
                    "The edit that was saved on the phone was lost. After a conflict, syncOnce() must keep its content"
                            + " in a conflict copy.");
            Require.equal("J3", "After the conflict, the laptop's folder", texts(other), texts(one));
        });
    }

    @Test
    @Check(
            id = "P9",
            title = "An unused chunk is collected, and a chunk in use is kept",
            hint = "Delete each chunk that is older than graceMs and that no row of Schema.FILES uses.",
            hintFor = "garbage")
    void collect(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Cloud cloud = cloud(solution, schedule);
            FileService service = cloud.service(solution, cloud.world().instance("clock"));
            commit(cloud, service, "a.txt", 0, "one", "op1");
            cloud.blobs().seed(Schema.chunkKey("orphan"), new byte[3]);
            cloud.world().runFor(300_000);
            Instance machine = cloud.world().instance("collector");
            answer(cloud, machine, () -> {
                GarbageCollector collector = cloud.collector(solution, machine);
                collector.collect();
                collector.collect();
                return null;
            });
            Require.equal("garbage", "After two collect() calls on one used and one old, unused chunk, the number of"
                    + " chunks", 1, cloud.blobs().all().size());
        });
    }

    @Test
    @Check(
            id = "P10",
            title = "1,000,000 users edit 100 times a day",
            hint = "The post says 115,000 per second. Check its division.",
            hintFor = "estimate")
    void writes(FileStorageSolution solution) {
        double writes = solution.estimates().metadataWritesPerSecond(1_000_000, 100);
        Require.that("estimate", Estimate.of(1_157.4).withinPercent(1).accepts(writes),
                "The estimate of edits per second was outside its tolerance.",
                "metadataWritesPerSecond(1000000, 100) must be about 1157.4, but is " + writes + ".");
    }

    @Test
    @Check(
            id = "P11",
            title = "10,000 parts of 5 MiB",
            hint = "Multiply as long values, because the product does not fit in an int.",
            hintFor = "estimate")
    void parts(FileStorageSolution solution) {
        long bytes = solution.estimates().maxObjectBytes(5 << 20, 10_000);
        Require.that(
                "estimate",
                Estimate.of(52_428_800_000.0).withinPercent(1).accepts(bytes),
                "maxObjectBytes() for 10,000 parts of 5 MiB did not have the expected value.",
                "maxObjectBytes() for 10,000 parts of 5 MiB must be about 52428800000, but is " + bytes + ".");
    }

    @Test
    @Check(
            id = "P12",
            title = "An agent synchronises at the start and after an event",
            hint = "Synchronise once, then wait on the channel in a loop.",
            hintFor = "agent")
    void agent(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Lounge lounge = new Lounge(solution, schedule);
            Require.that("agent", !lounge.during(10_000).isEmpty(), "run() must call syncOnce() when it starts, but"
                    + " did not.");
            lounge.event();
            Require.that(
                    "agent",
                    !lounge.during(2_000).isEmpty(),
                    "run() must call syncOnce() within two seconds of an event, but did not.");
        });
    }
}
