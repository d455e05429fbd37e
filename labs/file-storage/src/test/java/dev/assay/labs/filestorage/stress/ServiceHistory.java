package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Role;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ShareRow;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Garbage;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.LastQuery;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A short history from empty tables, in which one request meets failed calls and rivals together. */
final class ServiceHistory {
    private static final List<String> USERS = List.of("ann", "eve", "vic", "sam");

    private final ServiceDriver driver;
    private final SimulatedStore store;
    private final Office.Desk other;
    private final List<String> namespaces = new ArrayList<>(ServiceDriver.NAMESPACES);
    private final List<String> paths;
    private final List<CommitRequest> requests = new ArrayList<>();
    private final Map<Manifest, List<String>> chunksOf = new HashMap<>();
    private final LastQuery lastQuery = new LastQuery();
    private RandomStream random;
    private int uploads;
    private boolean hasFailed;

    ServiceHistory(FileStorageSolution solution, Schedule schedule) {
        driver = new ServiceDriver(solution, schedule);
        store = driver.cloud.store();
        other = driver.office.desk("rival");
        random = schedule.stream("names");
        paths = List.of("doc", "doc", similarTo("doc", "/"));
        String neighbour = similarTo(Cloud.NS, "");
        namespaces.add(neighbour);
        store.seed(Schema.NAMESPACES, neighbour, new NamespaceRow("sam", 0));
        driver.cloud.world().onCall(ServiceHistory::report);
        if (random.chance(400) && schedule.includes("neighbour")) {
            driver.office.answer(driver.begin(driver.desk, owner(neighbour), request(neighbour, "doc")));
            requests.clear();
        }
        if (random.chance(450) && schedule.includes("existing file")) {
            driver.office.answer(driver.begin(driver.desk, Cloud.owner(), request(Cloud.NS, "doc")));
            requests.clear();
        }
    }

    private String similarTo(String name, String separators) {
        return Draw.from(
                random,
                Draw.confusables(name, separators).stream()
                        .filter(one -> !one.isBlank() && !namespaces.contains(one))
                        .toList());
    }

    private static void report(PortCall call, CallOutcome outcome) {
        if (Office.isWriting(call)) {
            Situation.WRITE.reached(outcome);
        } else if (call.port().equals("blobs")) {
            Situation.TOUCH.reached(outcome);
        } else if (call.operation().startsWith("insert uploads")) {
            Situation.OPEN.reached(outcome);
        } else if (call.operation().startsWith("get shares")) {
            Situation.READ_SHARE.reached(outcome);
        } else if (call.operation().startsWith("scan")) {
            Situation.READ_JOURNAL.reached(outcome);
        }
    }

    void step(RandomStream choices) {
        random = choices;
        Caller who = new Caller(random.chance(800) ? Draw.oneOf(random, "ann", "eve") : Draw.from(random, USERS), "pc");
        String ns = random.chance(600) ? Cloud.NS : Draw.from(random, ServiceDriver.NAMESPACES);
        switch (random.nextInt(16)) {
            case 0, 1 -> open(who, ns);
            case 2 -> {
                String id = seedUpload(ns, UploadState.OPEN);
                List<String> hashes =
                        manifest(300).chunks().stream().map(FileChunk::hash).toList();
                disturb(List.of(), 3);
                driver.missing(driver.verdicts.mayWrite(who, ns) ? who : owner(ns), id, hashes);
            }
            case 3, 4 -> {
                int after = random.nextInt(3);
                int limit = Draw.oneOf(random, 1, 2, 500);
                disturb(List.of(), 3);
                lastQuery.ask(() -> driver.changes(who, ns, after, limit));
            }
            case 5 -> {
                Request<?> change = random.chance(500)
                        ? collect()
                        : share(Cloud.NS, "eve", Draw.oneOf(random, Role.EDITOR, Role.VIEWER, null));
                driver.office.answer(change);
            }
            default ->
                commit(
                        who,
                        !requests.isEmpty() && random.chance(150)
                                ? Draw.from(random, requests)
                                : request(ns, Draw.from(random, paths)));
        }
        driver.calm();
        lastQuery.repeat();
    }

    private Caller owner(String ns) {
        return new Caller(driver.verdicts.value(Schema.NAMESPACES, ns).owner(), "pc");
    }

    private String seedUpload(String ns, UploadState state) {
        String id = "up" + ++uploads;
        store.seed(
                Schema.UPLOADS,
                id,
                new UploadRow(ns, state, driver.cloud.world().nowMillis()));
        return id;
    }

    /** A few chunks, or rarely more than a page of them. Each of the last ones may be left as it is, stored or not. */
    private Manifest manifest(int unsentPermille) {
        List<String> contents = new ArrayList<>();
        IntStream.range(0, random.chance(unsentPermille / 10) ? 110 : 0).forEach(i -> contents.add("chunk " + i));
        contents.forEach(driver.office::store);
        for (int i = Draw.oneOf(random, 0, 1, 1, 1, 2, 2, 3); i > 0; i--) {
            boolean isSent = !random.chance(unsentPermille);
            contents.add(ServiceDriver.CONTENTS.get(random.nextInt(isSent ? 4 : 6)));
            if (isSent) {
                driver.office.store(contents.getLast());
            }
        }
        return manifestOf(contents);
    }

    /** The same chunks, the same content in other chunks, the same size, or an extension. New chunks may be missing. */
    private Manifest variantOf(Manifest current) {
        List<String> old = chunksOf.get(current);
        String text = String.join("", old);
        int cut = random.nextInt(text.length() + 1);
        Stream<String> pieces = switch (random.nextInt(6)) {
            case 0, 1 -> old.stream();
            case 2, 3 -> Stream.of(text.substring(0, cut), text.substring(cut));
            case 4 -> old.stream().map(chunk -> random.chance(500) ? chunk : "z".repeat(chunk.length()));
            default -> Stream.concat(old.stream(), Stream.of("z"));
        };
        List<String> contents = pieces.filter(piece -> !piece.isEmpty()).toList();
        if (random.chance(500)) {
            contents.stream().filter(piece -> !old.contains(piece)).forEach(driver.office::store);
        }
        return manifestOf(contents);
    }

    private Manifest manifestOf(List<String> contents) {
        driver.cloud.world().runFor(10); // so that a touch changes the modification time
        Manifest manifest = Office.manifest(contents);
        chunksOf.put(manifest, contents);
        return manifest;
    }

    private CommitRequest request(String ns, String path) {
        FileEntry entry = driver.verdicts.entry(ns, path);
        long base = random.chance(100) ? random.nextInt(3) : entry.version();
        String id = seedUpload(
                random.chance(40) ? Draw.from(random, namespaces) : ns,
                random.chance(60) ? Draw.oneOf(random, UploadState.values()) : UploadState.OPEN);
        Manifest manifest =
                entry.manifest() != null && random.chance(550) ? variantOf(entry.manifest()) : manifest(120);
        requests.add(
                random.chance(entry.manifest() == null ? 50 : 280)
                        ? new CommitRequest(ns, path, base, null, "op" + uploads, null)
                        : new CommitRequest(ns, path, base, manifest, "op" + uploads, id));
        return requests.getLast();
    }

    private void open(Caller who, String ns) {
        String id = "up" + (random.chance(400) ? random.nextInt(uploads + 1) : ++uploads);
        if (driver.verdicts.value(Schema.UPLOADS, id) != null || !driver.verdicts.mayWrite(who, ns)) {
            disturb(List.of(), 4);
            driver.open(who, ns, id);
            return;
        }
        long began = driver.cloud.world().nowMillis();
        UploadRow rivals = new UploadRow(
                Draw.oneOf(random, ns, namespaces.getLast()), Draw.oneOf(random, UploadState.values()), began);
        boolean[] isTaken = {false};
        Supplier<Request<?>> rival =
                () -> driver.admin.begin("take " + id, () -> isTaken[0] = store.insert(Schema.UPLOADS, id, rivals));
        disturb(random.chance(500) ? List.of(rival) : List.of(), 3);
        boolean answer = driver.ask("openUpload " + id, service -> service.openUpload(who, ns, id));
        driver.calm();
        UploadRow row = driver.verdicts.value(Schema.UPLOADS, id);
        Require.about(id)
                .that(
                        "commit",
                        answer == driver.verdicts.isOpen(id, ns)
                                && (isTaken[0] ? rivals.equals(row) : answer && row.createdAtMs() >= began),
                        "openUpload() must create the row with the current time unless it exists, and return whether it is open.",
                        "openUpload() for " + ns + " at " + began + " ms returned " + answer + " and left " + row
                                + (isTaken[0] ? ", after another request had inserted " + rivals + "." : "."));
    }

    private void commit(Caller who, CommitRequest request) {
        if (random.chance(150)) {
            driver.commit(Draw.oneOf(random, driver.desk, driver.strict), who, request);
            return;
        }
        List<Supplier<Request<?>>> rivals = new ArrayList<>();
        if (random.chance(600)) {
            rivals.add(rivalCommit(request));
        }
        // This rival comes last, because Verdicts allows only Denied once the access is lost.
        boolean couldWrite = driver.verdicts.mayWrite(who, request.ns());
        boolean wasOpen = request.uploadId() != null && driver.verdicts.isOpen(request.uploadId(), request.ns());
        if (!who.equals(owner(request.ns())) && couldWrite && random.chance(350)) {
            Role role = Draw.oneOf(random, Role.VIEWER, null);
            rivals.add(() -> share(request.ns(), who.userId(), role));
        } else if (random.chance(200)) {
            rivals.add(() -> driver.abort(request.uploadId()));
        }
        boolean isNew = driver.verdicts.value(Schema.OPERATIONS, request.opId()) == null;
        disturb(rivals, 14);
        CommitResult result = driver.office.answer(driver.begin(driver.desk, who, request));
        driver.calm();
        if (isNew && !hasFailed && result instanceof Committed committed) {
            driver.requirePublished(request, committed);
        }
        if (result instanceof CommitResult.MissingChunks) {
            Manifest current =
                    driver.verdicts.entry(request.ns(), request.path()).manifest();
            Situation.SAME_SIZE_INCOMPLETE.reachedIf(
                    current != null && current.size() == request.manifest().size());
        }
        Situation.ACCESS_LOST.reachedIf(couldWrite && result instanceof CommitResult.Denied);
        Situation.UPLOAD_ABORTED.reachedIf(wasOpen
                && result instanceof CommitResult.UploadExpired
                && driver.verdicts.value(Schema.UPLOADS, request.uploadId()).state() == UploadState.ABORTED);
    }

    /** A commit that shares the operation, the upload, the file, the journal or the quota with this one. */
    private Supplier<Request<?>> rivalCommit(CommitRequest first) {
        String ns = first.ns();
        String opId = "op" + ++uploads;
        CommitRequest rival = switch (random.nextInt(7)) {
            case 0 -> first;
            case 1 -> new CommitRequest(ns, opId, 0, first.manifest(), opId, first.uploadId());
            case 2 ->
                new CommitRequest(
                        ns,
                        first.path(),
                        first.baseVersion(),
                        first.manifest(),
                        opId,
                        first.manifest() == null ? null : seedUpload(ns, UploadState.OPEN));
            case 3 -> request(ns, first.path());
            case 4 -> request(ns, "other");
            default -> request(namespaces.get(ns.equals(Cloud.NS) ? 1 : 0), first.path());
        };
        Office.Desk desk = random.chance(250) ? driver.desk : other;
        Caller who = owner(rival.ns());
        boolean sharesNewQuota = !ns.equals(rival.ns())
                && who.equals(owner(ns))
                && driver.verdicts.value(Schema.QUOTAS, who.userId()) == null;
        return () -> {
            Situation.SAME_OPERATION.reachedIf(rival.equals(first));
            Situation.SAME_UPLOAD.reachedIf(rival.path().equals(opId) && rival.uploadId() != null);
            Situation.FIRST_COMMITS.reachedIf(sharesNewQuota);
            return driver.begin(desk, who, rival);
        };
    }

    /** Lets the rivals and up to seven failures strike the next request in turn, each at a write or some calls later. */
    private void disturb(List<Supplier<Request<?>>> rivals, int maxGap) {
        List<Fault> plan = new ArrayList<>();
        List<Request<?>> started = new ArrayList<>();
        rivals.forEach(rival -> plan.add(new Fault.PauseFor(
                () -> {
                    Situation.RIVAL_AFTER_FAILURE.reachedIf(hasFailed);
                    started.add(rival.get());
                    return started.getLast();
                },
                500)));
        for (int i = Draw.oneOf(random, 0, 0, 0, 1, 1, 1, 2, 7); i > 0; i--) {
            plan.add(
                    random.nextInt(plan.size() + 1),
                    Draw.<Fault>oneOf(
                            random,
                            new Fault.Refused(),
                            new Fault.LostRequest(),
                            new Fault.LostReply(),
                            new Fault.LateEffect(1_000 + random.nextInt(40))));
        }
        int[] gap = {random.nextInt(maxGap)};
        hasFailed = false;
        driver.disturb(call -> {
            if (plan.isEmpty()
                    || started.stream().anyMatch(rival -> rival.state() == Request.State.RUNNING)
                    || (gap[0]-- > 0 && !Office.isWriting(call))) {
                return Faults.NONE;
            }
            gap[0] = random.chance(300) ? 0 : random.nextInt(maxGap);
            hasFailed |= !(plan.getFirst() instanceof Fault.PauseFor);
            return plan.removeFirst();
        });
    }

    /** Changes a user's role; null ends the share. */
    private Request<?> share(String ns, String user, Role role) {
        String id = Schema.shareId(ns, user);
        return driver.admin.begin(
                "change the share " + id,
                () -> role == null
                        ? store.delete(Schema.SHARES, id)
                        : store.transact(List.of(), List.of(new Write(Schema.SHARES, id, new ShareRow(role)))));
    }

    private Request<?> collect() {
        return Garbage.expire(driver.cloud, driver.admin);
    }

    void audit(RandomStream choices) {
        random = choices;
        new FinalAudit(_ -> driver.office.answer(collect()))
                .requireProgress(
                        () -> requests.forEach(request -> driver.commit(driver.desk, owner(request.ns()), request)))
                .requireProgress(() -> driver.missing(
                        Cloud.owner(),
                        seedUpload(Cloud.NS, UploadState.OPEN),
                        Office.manifest(ServiceDriver.CONTENTS).chunks().stream()
                                .map(FileChunk::hash)
                                .toList()))
                .readBack(USERS, user -> namespaces.forEach(ns -> driver.changes(new Caller(user, "pc"), ns, 0, 500)))
                .runAfter(Garbage.EXPIRY_MS);
        Situation.NEIGHBOUR.reachedIf(Stream.of(Cloud.NS, namespaces.getLast())
                .allMatch(ns -> driver.verdicts.value(Schema.NAMESPACES, ns).lastSeq() > 0));
        driver.requireGivingUp(random);
    }
}
