package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.Row;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedBlobs;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collections in a store with expired and recent uploads, which a rival continues while the collector is paused. */
final class CollectorScenario {
    private static final String OPEN_HINT =
            "An open upload can commit at any moment, however old it is. Judge all ages by the time at which the"
                    + " collection began, and delete nothing unless you know that every old upload is closed.";

    private final Cloud cloud;
    private final World world;
    private final FileStorageSolution solution;
    private final Office office;
    private final Instance machine;
    private final RandomStream random;
    /** The upload that has put or touched a chunk, by the chunk's key. */
    private final Map<String, String> uploads = new HashMap<>();
    /** The ids of the files that exist from the start, by the keys of their chunks. */
    private final Map<String, String> live = new HashMap<>();

    private GarbageCollector collector;
    private Request<?> rival;
    private boolean isFirstCollection = true;

    /** Tries pairs of a pause and a failure, in either order, in a store with this many files. */
    static void search(FileStorageSolution solution, Schedule schedule, int files, int maxRuns) {
        RandomStream random = schedule.stream("outage");
        IntPredicate streak = Draw.streak(random, 1, 10);
        Fault failure = Draw.<Fault>oneOf(random, new Fault.Refused(), new Fault.LostRequest());
        Predicate<PortCall> isCollector = call -> call.instance().equals("collector");
        CollectorScenario[] now = new CollectorScenario[1];
        Explorer.Scenario scenario = world -> {
            now[0] = new CollectorScenario(solution, world, schedule, files);
            now[0].run();
        };
        Predicate<PortCall> isFirst = isCollector.and(_ -> now[0].isFirstCollection);
        String target = key(Draw.oneOf(random, "reused", "reused and committed")); // one deletion stands for all
        Predicate<PortCall> calls = isFirst.and(call -> files < 100
                ? !call.operation().startsWith("delete") || call.operation().contains(target)
                : isLaterPage(call));
        List<Fault> failures = files < 100
                ? List.of(
                        new Fault.Refused(),
                        new Fault.LostRequest(),
                        new Fault.LostReply(),
                        new Fault.LateEffect(5_000),
                        new Fault.CrashAfter())
                : List.of(new Fault.Refused(), new Fault.LostRequest());
        Disturbance either = new Disturbance(
                calls,
                _ -> Stream.concat(
                                Stream.<Fault>of(new Fault.PauseFor(() -> now[0].rival(), 300_000)), failures.stream())
                        .toList());
        World.Setup setup = Office.setup(solution, schedule);
        new Explorer(setup).everyPair(maxRuns, either, either, scenario);
        if (files < 100) {
            for (String operation : List.of("scan.*", "list.*", "delete.*", "(replace|transact|tx ).*")) {
                Faults faults =
                        Faults.streak(isFirst.and(call -> call.operation().matches(operation)), streak, failure);
                Explorer.tryOne(schedule, () -> scenario.run(new World(setup.withFaults(faults))));
            }
        }
    }

    private static boolean isLaterPage(PortCall call) {
        return call.operation().matches("(tx )?scan \\S+ from ...+|list .* after '.+'");
    }

    private CollectorScenario(FileStorageSolution solution, World world, Schedule schedule, int files) {
        this.solution = solution;
        this.world = world;
        cloud = new Cloud(world, schedule);
        office = new Office(solution, cloud);
        random = schedule.stream("store");
        machine = world.instance("collector");
        collector = cloud.collector(solution, machine);
        seedFiles(files);
        List.of("garbage", "reused", "reused and committed").forEach(office::store);
        List.of("old1", "old2").forEach(this::seedUpload);
        world.runFor(Draw.oneOf(random, 125_000, 1_000_000));
        List.of("new1", "recent2").forEach(this::seedUpload);
        world.runFor(Draw.oneOf(random, 0, 50_000));
        cloud.blobs().onDelete(this::deleted);
        world.onCall((call, outcome) -> {
            if (call.operation().startsWith("deleteIf")) {
                Situation.DELETE.reached(outcome);
            } else if (Office.isWriting(call)) {
                Situation.ABORT.reached(outcome);
            } else if (outcome != CallOutcome.ANSWERED && isLaterPage(call)) {
                Situation.NEXT_PAGE.reached(outcome);
            }
        });
    }

    /** Files and tombstones whose ids are prefixes of each other, with their journal and their finished uploads. */
    private void seedFiles(int files) {
        String ns = Draw.oneOf(random, "!", "home2", "~", "\ud83d\ude00");
        int leadingTombstones = files > 100 && random.chance(300) ? 100 : 0;
        cloud.store().seed(Schema.NAMESPACES, ns, new NamespaceRow("eve", files));
        for (int i = 1; i <= files; i++) {
            String path = (100 + i / 7) + "x".repeat(i % 7);
            List<String> contents = List.of("head " + i, "tail " + i);
            FileEntry entry =
                    new FileEntry(1, i <= leadingTombstones || i % 40 == 2 ? null : Office.manifest(contents));
            if (entry.manifest() != null) {
                contents.forEach(office::store);
                entry.manifest()
                        .chunks()
                        .forEach(chunk -> live.put(Schema.chunkKey(chunk.hash()), Schema.fileId(ns, path)));
            }
            cloud.store().seed(Schema.FILES, Schema.fileId(ns, path), entry);
            cloud.store().seed(Schema.JOURNAL, Schema.journalId(ns, i), new Change(i, path, entry));
            cloud.store().seed(Schema.UPLOADS, path, new UploadRow(ns, UploadState.DONE, 0));
        }
    }

    /** Opens an upload and stores its only chunk, whose content is its id. */
    private void seedUpload(String id) {
        cloud.store().seed(Schema.UPLOADS, id, new UploadRow(Cloud.NS, UploadState.OPEN, world.nowMillis()));
        office.store(id);
        uploads.put(key(id), id);
    }

    private static String key(String content) {
        return Schema.chunkKey(Cloud.DIGEST.sha256(Cloud.bytes(content)));
    }

    private void deleted(String key) {
        if (live.containsKey(key)) {
            throw Garbage.lostChunk(key, live.get(key));
        }
        Row<UploadRow> upload =
                uploads.containsKey(key) ? cloud.store().committed(Schema.UPLOADS, uploads.get(key)) : null;
        if (upload != null && upload.value().state() == UploadState.OPEN) {
            throw Violation.of(
                            "J1",
                            "collect() deleted a chunk of an upload that was still open and could be committed.",
                            "collect() deleted the chunk of the upload \"" + upload.id() + "\", which was still open.")
                    .about(key, upload.id())
                    .withHint(OPEN_HINT);
        }
    }

    /** Starts the rival, unless it has run already. It reuses garbage, commits some uploads, and may take minutes. */
    private Request<?> rival() {
        if (rival != null) {
            return rival;
        }
        Instance device = world.instance("device");
        // A commit may have checked its chunks long before it writes, so this service does not touch the real ones.
        SimulatedBlobs checked = new SimulatedBlobs(world, "chunks checked earlier");
        FileService service = solution.fileService(
                new ServicePorts(cloud.store(), checked, cloud.notifier(), device.clock()),
                new ServiceConfig(60_000, 1L << 40));
        rival = device.begin("continue the uploads", () -> {
            for (String id : List.of("reused", "reused and committed")) {
                service.openUpload(Cloud.owner(), Cloud.NS, id);
                cloud.blobs().put(key(id), Cloud.bytes(id));
                uploads.put(key(id), id);
            }
            for (String id : List.of(Draw.oneOf(random, "old1", "old2"), "new1", "reused and committed")) {
                checked.seed(key(id), Cloud.bytes(id));
                CommitResult result = service.commit(Cloud.owner(), Office.edit(id, 0, id, id, id));
                Situation.LATE_COMMIT.reachedIf(id.startsWith("old") && result instanceof Committed);
            }
            device.time().sleep(Draw.oneOf(random, 0L, Garbage.EXPIRY_MS));
            return null;
        });
        return rival;
    }

    private Request<?> collect() {
        Request<?> collection = ServiceStress.collect(collector, machine);
        world.runUntilPure(() -> collection.state() != Request.State.RUNNING, 3_600_000);
        Require.that("collect", collection.state() != Request.State.RUNNING, "collect() did not end within an hour.");
        return collection;
    }

    private void run() {
        if (collect().state() == Request.State.LOST) {
            collector = cloud.collector(solution, machine);
        }
        isFirstCollection = false;
        office.answer(rival());
        new FinalAudit(world::runFor)
                .requireProgress(() -> office.answer(collect()))
                .runAfter(Garbage.EXPIRY_MS, Garbage.EXPIRY_MS);
        Garbage.requireClean(cloud, "after two collections past the grace period");
    }
}
