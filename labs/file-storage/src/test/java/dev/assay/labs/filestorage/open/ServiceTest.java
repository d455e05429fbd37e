package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Blobs;
import dev.assay.kit.port.NotificationChannel;
import dev.assay.kit.port.Store;
import dev.assay.kit.port.Wake;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.AccessDenied;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.GcConfig;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceChanged;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Role;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.LargeFiles;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedNotifier;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Examples of the rules for the metadata service and the garbage collector. */
@Part(id = "P", title = "Public tests")
final class ServiceTest {
    private static final Caller ANN = Cloud.owner();
    private static final long QUOTA_BYTES = 10;

    private static Office office(FileStorageSolution solution, World world) {
        return new Office(solution, new Cloud(world, Schedule.of(1), SimulatedNotifier.Quality.PERFECT, QUOTA_BYTES));
    }

    private static void returns(String call, Object expected, Object actual) {
        Require.equal("commit", FixedText.of("The result of ", call), expected, actual);
    }

    @Test
    @Check(id = "P16", title = "Edits and deletions keep the version and the quota right")
    void quota(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Office office = office(solution, new World(Office.setup(solution, schedule)));
            returns("commit() of 6 bytes", new Committed(1, 1), office.put(ANN, "a", 0, "6bytes", "op1"));
            returns(
                    "commit() of an edit that fills the quota of 10 bytes exactly",
                    new Committed(2, 2),
                    office.put(ANN, "a", 1, "ten bytes!", "op2"));
            returns(
                    "commit() of 1 more byte when the quota is full",
                    new CommitResult.QuotaExceeded(10),
                    office.put(ANN, "b", 0, "x", "op3"));

            Cloud cloud = office.cloud();
            Instance strict = office.world().instance("service with a quota of 1");
            FileService service = solution.fileService(
                    new ServicePorts(cloud.store(), cloud.blobs(), cloud.notifier(), strict.clock()),
                    new ServiceConfig(60_000, 1));
            office.store("same size!");
            office.open(ANN, Cloud.NS, "up4");
            returns(
                    "commit() of an edit that keeps the file's size, after the quota was lowered,",
                    new Committed(3, 3),
                    office.answer(strict.begin(
                            "commit", () -> service.commit(ANN, Office.edit("a", 2, "same size!", "op4", "up4")))));

            returns("commit() of a deletion", new Committed(4, 4), office.commit(ANN, Office.deletion("a", 3, "op5")));
            returns(
                    "commit() on version 0 of a deleted file",
                    new CommitResult.Conflict(4),
                    office.put(ANN, "a", 0, "x", "op6"));
            returns(
                    "commit() of an empty file on the tombstone's version",
                    new Committed(5, 5),
                    office.put(ANN, "a", 4, "", "op7"));
            returns(
                    "commit() of another file's first version",
                    new Committed(1, 6),
                    office.put(ANN, "b", 0, "x", "op8"));
            Require.equal(
                    "changes",
                    "The list of sequence numbers that changes() returns with afterSeq = 3 and limit = 2",
                    List.of(4L, 5L),
                    office.changes(ANN, 3, 2).stream().map(Change::seq).toList());
        });
    }

    @Test
    @Check(id = "P17", title = "A commit needs write access, an open upload and stored chunks")
    void refusals(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Office office = office(solution, new World(Office.setup(solution, schedule)));
            office.cloud().share("eve", Role.EDITOR).share("vic", Role.VIEWER);
            Caller viewer = new Caller("vic", "phone");
            NotificationChannel channel = office.cloud().notifier().channel("listener", Set.of(Cloud.NS));
            returns(
                    "commit() by an editor",
                    new Committed(1, 1),
                    office.put(new Caller("eve", "phone"), "a", 0, "one", "op1"));
            Require.equal(
                    "commit",
                    "After commit() by an editor, the namespace's row",
                    new NamespaceRow(Cloud.OWNER, 1),
                    office.cloud()
                            .store()
                            .committed(Schema.NAMESPACES, Cloud.NS)
                            .value());
            Require.equal(
                    "commit",
                    "After commit(), the notification that a listener receives",
                    new Wake.Event(Cloud.NS, new NamespaceChanged(Cloud.NS, 1)),
                    office.ask("listen", () -> channel.await(1_000)));
            office.asks("changes", service -> {
                Require.refused(
                        "changes() by a user without a share",
                        AccessDenied.class,
                        () -> service.changes(new Caller("sam", "phone"), Cloud.NS, 0, 1));
                return null;
            });
            returns("openUpload() by a viewer", false, office.open(viewer, Cloud.NS, "up2"));
            returns(
                    "commit() by a viewer",
                    new CommitResult.Denied(),
                    office.commit(viewer, Office.deletion("a", 1, "op2")));
            returns("openUpload() for an upload that is DONE", false, office.open(ANN, Cloud.NS, "up-op1"));
            returns(
                    "commit() with an upload that is DONE",
                    new CommitResult.UploadExpired(),
                    office.commit(ANN, Office.edit("b", 0, "one", "op3", "up-op1")));
            CommitResult refusal = office.commit(ANN, Office.edit("a", 0, "one", "op3", "unknown"));
            Require.that(
                    "commit",
                    refusal instanceof CommitResult.Conflict || refusal instanceof CommitResult.UploadExpired,
                    "commit() with both an old version and an unknown upload returned neither Conflict nor UploadExpired.");

            office.open(ANN, Cloud.NS, "up4");
            returns("openUpload() for an upload that is already open", true, office.open(ANN, Cloud.NS, "up4"));
            String stored = Cloud.DIGEST.sha256(Cloud.bytes("one"));
            String absent = Cloud.DIGEST.sha256(Cloud.bytes("two"));
            office.world().runFor(1_000);
            long now = office.world().nowMillis();
            returns(
                    "missing() for one stored and one absent chunk",
                    Set.of(absent),
                    office.missing(ANN, "up4", List.of(stored, absent)));
            Require.that(
                    "J1",
                    office.cloud().blobs().all().stream().allMatch(chunk -> chunk.modifiedAt() >= now),
                    "missing() must touch each chunk that is stored, but the chunk kept its old modification time.");
            returns(
                    "commit() of a chunk that is not stored",
                    new CommitResult.MissingChunks(Set.of(absent)),
                    office.commit(ANN, Office.edit("b", 0, "two", "op4", "up4")));
        });
    }

    @Test
    @Check(
            id = "P18",
            title = "A commit takes effect once when a request or a reply is lost",
            hint = "A call that timed out may or may not have taken effect. Start again from the reads, and look for"
                    + " the opId in Schema.OPERATIONS.",
            hintFor = {"commit", "answer"})
    void lostCalls(FileStorageSolution solution, Schedules schedules) {
        List<Fault> faults = List.of(new Fault.LostRequest(), new Fault.LostReply());
        schedules.forEach(schedule -> new Explorer(Office.setup(solution, schedule))
                .everyCallOf(call -> call.instance().equals("service"), faults, world -> {
                    Office office = office(solution, world);
                    returns("commit() of a new file", new Committed(1, 1), commitNewFile(office));
                    Require.equal(
                            "commit",
                            "After commit() returned Committed, the file's row",
                            new FileEntry(1, Cloud.manifest(Cloud.bytes("one"))),
                            office.cloud().entry("a"));
                }));
    }

    @Test
    @Check(id = "P28", title = "A request survives seven failed calls, and gives up at the eighth")
    void eightFailures(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int[] failuresLeft = {7};
            Faults faults = call ->
                    call.instance().equals("service") && failuresLeft[0]-- > 0 ? new Fault.Refused() : Faults.NONE;
            Office office =
                    office(solution, new World(Office.setup(solution, schedule).withFaults(faults)));
            returns("commit() after seven failed calls", new Committed(1, 1), commitNewFile(office));
            failuresLeft[0] = 8;
            Office.Desk desk = office.desk("service");
            Request<?> request =
                    desk.instance().begin("commit", () -> desk.service().commit(ANN, Office.deletion("a", 1, "op2")));
            office.world().runFor(600_000);
            Require.that(
                    "answer",
                    request.state() == Request.State.FAILED,
                    "commit() must throw the port's exception at the eighth failed call, but it went on.");
        });
    }

    @Test
    @Check(
            id = "P30",
            title = "A write that timed out takes effect in the middle of the retry",
            hint =
                    "Read the row in Schema.OPERATIONS last. Otherwise your own earlier attempt can look like a conflict.",
            hintFor = "commit")
    void lateWrite(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int call = 1; call <= 8; call++) {
                int pausedCall = call;
                int[] callsSinceWrite = {-1};
                Faults faults = one -> {
                    if (!one.instance().equals("service") || (callsSinceWrite[0] < 0 && !Office.isWriting(one))) {
                        return Faults.NONE;
                    }
                    if (++callsSinceWrite[0] == 0) {
                        return new Fault.LateEffect(4_000);
                    }
                    return callsSinceWrite[0] == pausedCall ? new Fault.Pause(5_000) : Faults.NONE;
                };
                Explorer.tryOne(schedule, () -> {
                    Office office = office(
                            solution, new World(Office.setup(solution, schedule).withFaults(faults)));
                    returns(
                            "commit() of a new file, whose first write took effect late,",
                            new Committed(1, 1),
                            commitNewFile(office));
                });
            }
        });
    }

    @Test
    @Check(
            id = "P31",
            title = "Calls, retries, notifications and refusals follow the conventions",
            hint = "The paragraph on conventions in the Javadoc of FileService specifies this case.",
            hintFor = "commit")
    void conventions(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int[] failuresLeft = {0};
            Faults faults = _ -> failuresLeft[0]-- > 0 ? new Fault.Refused() : Faults.NONE;
            Office office =
                    office(solution, new World(Office.setup(solution, schedule).withFaults(faults)));
            office.cloud().share("eve", Role.EDITOR);
            Caller editor = new Caller("eve", "phone");
            office.put(ANN, "a", 0, "x", "op1");
            NotificationChannel channel = office.cloud().notifier().channel("listener", Set.of(Cloud.NS));
            failuresLeft[0] = 7;
            returns("openUpload() after seven failed calls", true, office.open(editor, Cloud.NS, "up"));

            Manifest manifest = Office.manifest(List.of("y", "z"));
            List<String> hashes =
                    manifest.chunks().stream().map(FileChunk::hash).toList();
            Set<String> absent = new TreeSet<>(hashes);
            failuresLeft[0] = 7;
            returns("missing() after seven failed calls", absent, office.missing(editor, "up", hashes));
            CommitRequest request = new CommitRequest(Cloud.NS, "b", 0, manifest, "op2", "up");
            returns(
                    "commit() of two absent chunks",
                    new CommitResult.MissingChunks(absent),
                    office.commit(editor, request));

            List.of("y", "z").forEach(office::store);
            requireCalls(office, "commit() of two chunks", 10, () -> office.commit(editor, request));
            Require.equal(
                    "commit",
                    "After a refused commit and the commit of journal entry 2, the first notification",
                    new Wake.Event(Cloud.NS, new NamespaceChanged(Cloud.NS, 2)),
                    office.ask("listen", () -> channel.await(1_000)));
            requireCalls(office, "changes()", 6, () -> office.changes(editor, 0, 10));
            failuresLeft[0] = 7;
            Require.equal(
                    "changes",
                    "After seven failed calls, the number of entries from changes()",
                    2,
                    office.changes(editor, 0, 10).size());
        });
    }

    private static void requireCalls(Office office, String request, int limit, Runnable action) {
        int before = office.world().calls().size();
        action.run();
        int calls = office.world().calls().size() - before;
        Require.that(
                "calls",
                calls <= limit,
                FixedText.of(request, " made more port calls than FileService allows."),
                request + " made " + calls + " port calls, but the limit is " + limit + ".");
    }

    /** Commits the file "a" with the upload "up", on the instance "service". */
    private static CommitResult commitNewFile(Office office) {
        office.store("one");
        office.open(ANN, Cloud.NS, "up");
        Office.Desk desk = office.desk("service");
        Request<CommitResult> request = desk.instance()
                .begin("commit", () -> desk.service().commit(ANN, Office.edit("a", 0, "one", "op", "up")));
        office.world().runUntil(() -> request.state() != Request.State.RUNNING, 600_000);
        Require.that(
                "answer",
                request.isAnswered(),
                "commit() must retry until eight port calls have failed, but it gave up earlier or never returned.");
        return request.result();
    }

    @Test
    @Check(
            id = "P19",
            title = "Other requests change rows just before a commit writes",
            hint = "The transaction must check every row that the commit has read. If a check fails, read the rows"
                    + " again; a lost race does not count as a failure.",
            hintFor = {"commit", "answer"})
    void races(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Each time the instance "service" is about to write, the next of these requests runs first.
            List<Supplier<Request<?>>> rivals = new ArrayList<>();
            Faults faults = call -> call.instance().equals("service") && Office.isWriting(call) && !rivals.isEmpty()
                    ? new Fault.PauseFor(rivals.removeFirst(), 1_000)
                    : Faults.NONE;
            Office office =
                    office(solution, new World(Office.setup(solution, schedule).withFaults(faults)));
            Office.Desk rival = office.desk("rival");
            for (int i = 0; i < 9; i++) {
                String name = "rival" + i;
                rivals.add(() -> rival.instance()
                        .begin(
                                "commit",
                                () -> Office.upload(
                                        office.cloud().blobs(), rival.service(), name, 0, List.of(), name)));
            }
            CommitResult result = commitNewFile(office);
            Require.that(
                    "commit",
                    result instanceof Committed,
                    "commit() must return Committed after it has lost races against commits of other files.",
                    "commit() must return Committed after it has lost races against commits of other files, but it"
                            + " returned "
                            + result + ".");

            SimulatedStore store = office.cloud().store();
            Instance collector = office.world().instance("collector");
            Write abort = new Write(Schema.UPLOADS, "up2", new UploadRow(Cloud.NS, UploadState.ABORTED, 0));
            office.open(ANN, Cloud.NS, "up2");
            rivals.clear();
            rivals.add(() -> collector.begin("abort up2", () -> store.transact(List.of(), List.of(abort))));
            store.onCommit(changes -> Require.that(
                    "commit",
                    changes.stream()
                            .noneMatch(change -> change.table().equals(Schema.UPLOADS.name())
                                    && change.before().value().equals(abort.value())),
                    "commit() must not write if its upload is no longer open, but it overwrote an ABORTED upload."));
            Office.Desk desk = office.desk("service");
            office.answer(desk.instance()
                    .begin("commit", () -> desk.service().commit(ANN, Office.edit("b", 0, "one", "op2", "up2"))));
        });
    }

    @Test
    @Check(id = "P26", title = "A collection aborts old uploads and keeps recent chunks")
    void grace(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Office office = office(solution, new World(Office.setup(solution, schedule)));
            Cloud cloud = office.cloud();
            office.open(ANN, Cloud.NS, "old");
            office.store("recent");
            office.world().runFor(70_000);
            office.open(ANN, Cloud.NS, "young");
            office.world().runFor(30_000);
            collect(solution, office);
            Require.equal(
                    "session",
                    "After collect() with maxSessionMs = 60 s, the state of an upload that is 100 s old",
                    UploadState.ABORTED,
                    cloud.store().committed(Schema.UPLOADS, "old").value().state());
            Require.equal(
                    "session",
                    "After collect() with maxSessionMs = 60 s, the state of an upload that is 30 s old",
                    UploadState.OPEN,
                    cloud.store().committed(Schema.UPLOADS, "young").value().state());
            Require.that(
                    "J1",
                    !cloud.blobs().all().isEmpty(),
                    "collect() must keep an unused chunk for graceMs = 120 s, but it deleted one that was 100 s old.");
        });
    }

    @Test
    @Check(
            id = "P27",
            title = "An upload reuses a garbage chunk during a collection",
            hint = "An upload can touch a chunk between any two calls of collect(). Delete a chunk only with the"
                    + " generation that you saw when you decided that it was old.",
            hintFor = "J1")
    void reuse(FileStorageSolution solution, Schedules schedules) {
        Office[] current = new Office[1];
        Function<World, Request<?>> upload = world -> {
            Office.Desk desk = current[0].desk("device");
            return desk.instance()
                    .begin(
                            "upload",
                            () -> Office.upload(
                                    current[0].cloud().blobs(), desk.service(), "a", 0, List.of("reused"), "op"));
        };
        schedules.forEach(schedule -> new Explorer(Office.setup(solution, schedule))
                .pauseAtEvery("collector", upload, 1_000, world -> {
                    current[0] = office(solution, world);
                    current[0].store("reused");
                    world.runFor(300_000);
                    collect(solution, current[0]); // the testbed fails the test if a chunk of a current file is deleted
                }));
    }

    @Test
    @Check(
            id = "P32",
            title = "A collection reads pages of at most 100 entries, and keeps an upload of exactly the maximum age")
    void pages(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Office office = office(solution, new World(Office.setup(solution, schedule)));
            Cloud cloud = office.cloud();
            IntStream.range(0, 210).forEach(i -> office.store("garbage " + i));
            office.world().runFor(300_000);
            office.open(ANN, Cloud.NS, "up");
            office.world().runFor(60_000);
            Instance machine = office.world().instance("collector");
            Set<String> deleted = new TreeSet<>();
            GarbageCollector collector = solution.garbageCollector(
                    Garbage.limited(Store.class, cloud.store(), "scan", 3, deleted),
                    Garbage.limited(Blobs.class, cloud.blobs(), "list", 2, deleted),
                    machine.time(),
                    new GcConfig(60_000, 120_000));
            office.answer(machine.begin("collect twice", () -> {
                collector.collect();
                Require.equal(
                        "session",
                        "After collect(), the state of an upload that is exactly maxSessionMs old",
                        UploadState.OPEN,
                        cloud.store().committed(Schema.UPLOADS, "up").value().state());
                deleted.clear();
                collector.collect();
                return null;
            }));
            Garbage.requireClean(cloud, "after two collections past the grace period");
        });
    }

    private static void collect(FileStorageSolution solution, Office office) {
        Instance machine = office.world().instance("collector");
        office.answer(machine.begin("collect", () -> {
            office.cloud().collector(solution, machine).collect();
            return null;
        }));
    }

    @Test
    @Check(
            id = "P33",
            title = "Files of several GiB fill a quota of 15 GiB",
            hint = "An int overflows at 2 GiB. Keep sizes, the usage and their sums in a long.",
            hintFor = {"commit", "J5"})
    void largeFiles(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeFiles.check(solution, schedule, 15));
    }
}
