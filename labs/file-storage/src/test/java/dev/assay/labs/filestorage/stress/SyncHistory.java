package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Require;
import dev.assay.labs.filestorage.ConflictNames;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Line;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A short history of two devices, in which failures, edits, a rival sync and expiry strike one sync together. Either
 * both users edit one file, or each file has a single writer, so that the final content of every file is known.
 */
final class SyncHistory implements Faults {
    /** The third device joins in the final audit. */
    private static final List<String> NAMES = List.of("pc", "pc1", "new");

    private static final int NO_DEVICE = -1;

    /**
     * What a history leaves out. With all three, a skipped version's chunks could return after a crash, and a device
     * could then not tell its own download from an edit.
     */
    private enum Omitted {
        CRASHES,
        EXPIRY,
        OLD_CONTENTS
    }

    private final FileStorageSolution solution;
    private final Schedule schedule;
    private final Household household;
    private final Cloud cloud;
    private final Instance admin;
    private final boolean isShared;
    private final Omitted omitted;
    private final List<String> paths;
    private final List<String> contents = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    /** The hash that a user saved last at each path. */
    private final Map<String, String> latest = new TreeMap<>();

    private final Set<String> unanswered = new HashSet<>();
    private RandomStream random;
    private int step;
    private int disturbed = NO_DEVICE;
    private int strikesLeft;
    private Faults streak = Faults.none();
    private boolean isQuotaFull;
    private boolean isReadOnly;

    SyncHistory(FileStorageSolution solution, Schedule schedule) {
        this.solution = solution;
        this.schedule = schedule;
        random = schedule.stream("settings");
        isShared = random.chance(450);
        omitted = isShared ? Omitted.OLD_CONTENTS : Draw.oneOf(random, Omitted.values());
        String similar = Draw.from(
                random,
                Draw.confusables("doc", ".").stream()
                        .filter(path -> !path.isBlank())
                        .toList());
        paths = List.of(isShared && random.chance(150) ? "d".repeat(150) : "doc", similar, "dir/doc");
        World world = new World(Office.setup(solution, schedule).withFaults(this));
        world.onCall(this::report);
        household = new Household(solution, solution, world, schedule, NAMES, Latency.NONE);
        cloud = household.cloud();
        admin = world.instance("admin");
        connect();
    }

    private void report(PortCall call, CallOutcome outcome) {
        if (call.operation().startsWith("commit")) {
            String commit = call.instance() + " " + call.operation();
            (unanswered.remove(commit) ? Situation.REPEAT_COMMIT : Situation.SEND_COMMIT).reached(outcome);
            if (outcome != CallOutcome.ANSWERED && outcome != CallOutcome.SLOW) {
                unanswered.add(commit);
            }
        } else if (call.operation().startsWith("getChunk")) {
            Situation.DOWNLOAD.reached(outcome);
        } else if (changesFile(call)) {
            (call.operation().contains("(conflict") ? Situation.WRITE_COPY : Situation.WRITE_FILE).reached(outcome);
        }
    }

    private static boolean changesFile(PortCall call) {
        return call.operation().startsWith("replace ") || call.operation().startsWith("delete ");
    }

    void run() {
        try {
            if (random.chance(70) && schedule.includes("long journal")) {
                fillJournal((random.chance(100) ? 500 : 100) - random.nextInt(3));
            }
            for (step = 0; step < 14; step++) {
                if (schedule.includes("step", step)) {
                    step();
                }
            }
            setQuotaFull(false);
            new FinalAudit(_ -> expire())
                    .requireProgress(() -> household.syncAll(4))
                    .requireProgress(household::requireConverged)
                    .requireProgress(this::requireNoExtraFiles)
                    .runAfter(Garbage.EXPIRY_MS);
        } catch (Violation violation) {
            throw violation.during(
                    "",
                    "the last events: "
                            + String.join(", ", story.subList(Math.max(0, story.size() - 8), story.size())));
        }
    }

    /** Lets the next changes fall on the end of a page. */
    private void fillJournal(int entries) {
        save(0, "log", "");
        story.add("the journal grows to " + entries + " entries");
        FileService service = cloud.service(solution, admin);
        cloud.world()
                .await(
                        admin.begin(
                                "fill the journal",
                                () -> cloud.world().within(() -> {
                                    for (int i = 0; i < entries; i++) {
                                        Office.upload(cloud.blobs(), service, "log", i, List.of(), "log" + i);
                                    }
                                    return null;
                                })),
                        600_000);
        save(0, "x", "first after the log");
        save(0, "y", "second after the log");
        household.sync(0);
    }

    private void step() {
        random = schedule.stream("step", step);
        int device = random.nextInt(2);
        for (int i = Draw.oneOf(random, 0, 1, 1, 2); i > 0; i--) {
            edit(device);
        }
        if (random.chance(isQuotaFull ? 300 : 50)) {
            setQuotaFull(!isQuotaFull);
        }
        if (omitted != Omitted.EXPIRY && random.chance(200)) {
            expire();
        }
        story.add(NAMES.get(device) + " syncs");
        disturbed = device;
        strikesLeft = Draw.oneOf(random, 1, 2, 3, 4);
        household.sync(device);
        disturbed = NO_DEVICE;
        isReadOnly = false;
        streak = Faults.none();
        cloud.world().runFor(2_500);
        if (!isShared && random.chance(isQuotaFull ? 400 : 50)) {
            requireProgress(device);
        }
    }

    private void expire() {
        story.add("uploads and unused chunks expire");
        cloud.world().await(Garbage.expire(cloud, admin), 600_000);
    }

    private void setQuotaFull(boolean isFull) {
        if (isFull != isQuotaFull) {
            isQuotaFull = isFull;
            story.add(isFull ? "the quota is lowered" : "the quota is raised");
            connect();
        }
    }

    private void connect() {
        FileService service = solution.fileService(
                new ServicePorts(cloud.store(), cloud.blobs(), cloud.notifier(), admin.clock()),
                new ServiceConfig(60_000, isQuotaFull ? 1 : 1L << 40));
        IntStream.range(0, 2)
                .forEach(device -> household
                        .device(device)
                        .line()
                        .connectTo(new RevocableAccess(service, cloud, () -> isReadOnly)));
    }

    private List<String> pathsOf(int device) {
        return device == 0 ? paths.subList(0, 2) : paths.subList(2, 3);
    }

    private void edit(int device) {
        String path = isShared ? paths.get(random.chance(850) ? 0 : 1) : Draw.from(random, pathsOf(device));
        if (random.chance(250)) {
            story.add(NAMES.get(device) + " deletes \"" + path + '"');
            household.remove(device, path);
            latest.remove(path);
        } else if (omitted != Omitted.OLD_CONTENTS && !contents.isEmpty() && random.chance(500)) {
            save(device, path, Draw.from(random, contents));
        } else {
            // Chunks have 16 bytes, so contents often have equal lengths and shared or repeated chunks.
            String common = "a common chunk, ".repeat(Draw.oneOf(random, 0, 0, 1, 2));
            save(device, path, !contents.contains("") && random.chance(100) ? "" : common + "E" + contents.size());
            if (isShared && random.chance(100)) {
                save(device, ConflictNames.of(path, NAMES.get(device), latest.get(path)), "E" + contents.size());
            }
        }
    }

    private void save(int device, String path, String content) {
        story.add(NAMES.get(device) + " saves \"" + content + "\" as \"" + path + '"');
        contents.add(content);
        household.save(device, path, content, "edit \"" + content + '"');
        latest.put(path, Cloud.DIGEST.sha256(Cloud.bytes(content)));
    }

    @Override
    public Fault at(PortCall call) {
        if (disturbed == NO_DEVICE || !call.instance().equals(NAMES.get(disturbed))) {
            return NONE;
        }
        boolean isCommit = call.operation().startsWith("commit");
        boolean isDownload = call.operation().startsWith("getChunk");
        boolean isUpload =
                call.operation().startsWith("openUpload") || call.operation().startsWith("putChunk");
        int permille = isCommit ? 600 : changesFile(call) ? 400 : isDownload || isUpload ? 200 : 40;
        if (strikesLeft == 0 || !random.chance(permille) || !schedule.includes("strike", step, strikesLeft--)) {
            return streak.at(call);
        }
        int kind = random.nextInt(call.port().equals(Line.NAME) ? 11 : 5);
        if (kind < 2) {
            edit(disturbed);
            return NONE;
        } else if (kind == 2) {
            return new Fault.PauseFor(
                    () -> {
                        edit(1 - disturbed);
                        story.add(NAMES.get(1 - disturbed) + " syncs meanwhile");
                        return household.device(1 - disturbed).sync();
                    },
                    150_000);
        } else if (kind < 5) {
            return omitted == Omitted.CRASHES ? NONE : kind == 3 ? new Fault.CrashBefore() : new Fault.CrashAfter();
        } else if (kind == 5 && (isCommit || isDownload) && omitted != Omitted.EXPIRY) {
            story.add("uploads and unused chunks expire meanwhile");
            return new Fault.PauseFor(() -> Garbage.expire(cloud, admin), 150_000);
        } else if (kind == 6 && (isCommit || isUpload) && random.chance(500)) {
            story.add("write access is lost until this sync ends");
            isReadOnly = true;
            return NONE;
        }
        Fault fault = isDownload && random.chance(600)
                ? new Fault.Damaged(13)
                : Draw.<Fault>oneOf(random, new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply());
        if (random.chance(500)) {
            streak =
                    Faults.streak(next -> next.operation().equals(call.operation()), Draw.streak(random, 0, 10), fault);
        }
        return fault;
    }

    /** A full quota may hold back a file that grows, but neither a deletion nor a download. */
    private void requireProgress(int device) {
        story.add(NAMES.get(device) + " syncs three times");
        for (int i = 0; i < 3; i++) {
            household.sync(device);
        }
        Map<String, String> local = household.device(device).folder().tree();
        Map<String, String> remote = cloud.tree();
        for (String path : paths) {
            boolean mayWait = isQuotaFull && pathsOf(device).contains(path) && local.containsKey(path);
            Require.about(path)
                    .that(
                            "J3",
                            mayWait || Objects.equals(local.get(path), remote.get(path)),
                            "After three syncs without faults, a change that the quota allows was still not synchronised.",
                            "After three syncs without faults, \"" + path + "\" on " + NAMES.get(device)
                                    + " still differs from the service's version.");
        }
    }

    private void requireNoExtraFiles() {
        Map<String, String> tree = cloud.tree();
        if (isShared) {
            paths.forEach(tree::remove);
            Require.that(
                    "J4",
                    Set.copyOf(tree.values()).size() == tree.size(),
                    "syncOnce() made two conflict copies of one edit.");
        } else {
            household.requireNoCopies();
            Require.matches(
                    "J3",
                    "A file that only one user changed did not end up as that user had left it.",
                    "The hashes of the files, each of which only one user changed,",
                    latest,
                    tree);
        }
    }
}
