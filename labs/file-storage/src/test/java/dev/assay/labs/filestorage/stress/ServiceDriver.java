package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.NotificationChannel;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Wake;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.AccessDenied;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceChanged;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Role;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.ShareRow;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedNotifier;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends random requests to instances of the file service, and compares their answers with {@link Verdicts}. */
final class ServiceDriver {
    static final List<String> NAMESPACES = List.of(Cloud.NS, Cloud.NS + "2", "shared");
    static final List<String> CONTENTS = List.of("a", "bb", "ccc", "dddd", "not stored", "not stored either");

    final Cloud cloud;
    final Office office;
    final Verdicts verdicts;
    private final NotificationChannel channel;
    private final long quotaBytes;
    final Office.Desk desk;
    final Office.Desk strict;
    final Instance admin;
    private final List<CommitRequest> earlier = new ArrayList<>();
    private final List<Commit> inFlight = new ArrayList<>();
    private Faults faults = Faults.none();
    private boolean isQuiet = true;

    /** A commit in flight, and the results that have applied to it at each moment since it began. */
    private record Commit(Caller who, CommitRequest request, long quotaBytes, List<List<CommitResult>> applied) {}

    ServiceDriver(FileStorageSolution solution, Schedule schedule) {
        World world = new World(Office.setup(solution, schedule)
                .withLatency(Latency.millis(1, 4))
                .withFaults(this::faultAt));
        quotaBytes = Draw.oneOf(schedule.stream("quota"), 6L, 12L, 1L << 40);
        cloud = new Cloud(world, schedule, SimulatedNotifier.Quality.PERFECT, quotaBytes);
        cloud.share("eve", Role.EDITOR).share("vic", Role.VIEWER);
        cloud.store().seed(Schema.NAMESPACES, NAMESPACES.get(1), new NamespaceRow(Cloud.OWNER, 0));
        cloud.store().seed(Schema.NAMESPACES, "shared", new NamespaceRow("eve", 0));
        cloud.store().seed(Schema.SHARES, Schema.shareId("shared", Cloud.OWNER), new ShareRow(Role.EDITOR));
        cloud.store().onCommit(this::committed);
        office = new Office(solution, cloud);
        CONTENTS.subList(0, 4).forEach(office::store);
        verdicts = new Verdicts(cloud);
        channel = cloud.notifier().channel("listener", Set.copyOf(NAMESPACES));
        desk = office.desk("service");
        admin = world.instance("admin");
        Instance other = world.instance("service with a quota of 1");
        ServicePorts ports = new ServicePorts(cloud.store(), cloud.blobs(), cloud.notifier(), other.clock());
        strict = new Office.Desk(other, solution.fileService(ports, new ServiceConfig(60_000, 1)));
    }

    private Fault faultAt(PortCall call) {
        if (call.port().equals("notifier") && isQuiet) {
            Require.that(
                    "commit",
                    inFlight.stream()
                            .filter(one -> one.applied().getLast().getFirst() instanceof Committed
                                    || Conventions.areEnforced())
                            .allMatch(one -> verdicts.value(
                                            Schema.OPERATIONS, one.request().opId())
                                    != null),
                    "A change was published before it was committed.");
        }
        return call.instance().equals("service") ? faults.at(call) : Faults.NONE;
    }

    void step(RandomStream random, int faultPermille, int racePermille) {
        Caller who = new Caller(Draw.oneOf(random, "ann", "ann", "ann", "ann", "eve", "eve", "vic", "sam"), "phone");
        String ns = random.chance(700) ? Cloud.NS : random.chance(900) ? Draw.from(random, NAMESPACES) : "unknown";
        int kind = random.nextInt(12);
        CommitRequest request = kind < 7 ? draw(random, who, ns) : null;
        if (random.chance(faultPermille)) {
            inject(random);
        } else if (request != null && random.chance(racePermille)) {
            interfere(random, who, request);
        }
        switch (kind) {
            case 7 -> open(who, ns, "up" + random.nextInt(earlier.size() + 1));
            case 8 -> missing(random, ns);
            case 9, 10 -> changes(who, ns, random);
            case 11 -> office.answer(share(Draw.oneOf(random, Role.EDITOR, Role.EDITOR, Role.VIEWER)));
            default -> commit(isQuiet && random.chance(150) ? strict : desk, who, request);
        }
        calm();
    }

    /** Applies these faults to the calls of {@link #desk}, until {@link #calm}. */
    void disturb(Faults next) {
        faults = next;
        isQuiet = false;
    }

    /** Stops the faults, and waits for rivals and late effects. */
    void calm() {
        faults = Faults.none();
        isQuiet = true;
        cloud.world().runFor(5_000);
    }

    /** Mostly a request that can be committed, for which this opens an upload. */
    private CommitRequest draw(RandomStream random, Caller who, String ns) {
        if (!earlier.isEmpty() && random.chance(150)) {
            return Draw.from(random, earlier);
        }
        String path = Draw.oneOf(random, "a", "a", "dir/b", "p".repeat(150));
        long base = Math.max(0, verdicts.entry(ns, path).version() + (random.chance(200) ? random.nextInt(3) - 1 : 0));
        String id = "up" + earlier.size();
        List<String> contents = new ArrayList<>();
        for (int i = Draw.scaled(random, 0, 5); i > 0; i--) {
            contents.add(CONTENTS.get(random.nextInt(random.chance(200) ? CONTENTS.size() : 4)));
        }
        if (random.chance(900)) {
            open(who, random.chance(900) ? ns : Draw.from(random, NAMESPACES), id);
        }
        String upload = random.chance(900) ? id : "up" + random.nextInt(earlier.size() + 1);
        earlier.add(
                random.chance(200)
                        ? new CommitRequest(ns, path, base, null, "op" + earlier.size(), null)
                        : new CommitRequest(ns, path, base, Office.manifest(contents), "op" + earlier.size(), upload));
        return earlier.getLast();
    }

    /** The next request meets up to seven failed calls. */
    private void inject(RandomStream random) {
        Fault fault = Draw.<Fault>oneOf(
                random,
                new Fault.Refused(),
                new Fault.LostRequest(),
                new Fault.LostReply(),
                new Fault.LateEffect(1_000 + random.nextInt(40)));
        int count = Draw.oneOf(random, 1, 1, 7);
        int[] left = {count};
        int first = desk.instance().calls() + random.nextInt(random.chance(500) ? 4 : 12);
        boolean isAtWrite = random.chance(500);
        boolean isNotifierDown = random.chance(300);
        faults = call -> {
            if (call.port().equals("notifier")) {
                return isNotifierDown ? new Fault.Refused() : Faults.NONE;
            }
            return (isAtWrite ? Office.isWriting(call) : call.index() >= first) && left[0]-- > 0 ? fault : Faults.NONE;
        };
        isQuiet = false;
    }

    /** The next commit pauses at one call, while a rival commits, its upload is aborted or an editor is demoted. */
    private void interfere(RandomStream random, Caller who, CommitRequest request) {
        CommitRequest rival = random.chance(150) ? request : draw(random, Cloud.owner(), Draw.from(random, NAMESPACES));
        Office.Desk other = office.desk("rival " + desk.instance().calls());
        Supplier<Request<?>> meanwhile = switch (random.nextInt(4)) {
            case 0 -> who.userId().equals("eve") ? () -> share(Role.VIEWER) : () -> abort(request.uploadId());
            case 1 -> () -> abort(request.uploadId());
            default -> () -> begin(other, Cloud.owner(), rival);
        };
        int at = desk.instance().calls() + random.nextInt(8);
        boolean isAtWrite = random.chance(600);
        faults = call -> {
            if (isAtWrite ? !Office.isWriting(call) : call.index() != at) {
                return Faults.NONE;
            }
            faults = Faults.none();
            return new Fault.PauseFor(meanwhile, 500);
        };
        isQuiet = false;
    }

    private Request<?> share(Role role) {
        Write write = new Write(Schema.SHARES, Schema.shareId(Cloud.NS, "eve"), new ShareRow(role));
        return admin.begin("eve becomes " + role, () -> cloud.store().transact(List.of(), List.of(write)));
    }

    Request<?> abort(String uploadId) {
        return admin.begin("abort " + uploadId, () -> {
            Row<UploadRow> row = uploadId == null ? null : cloud.store().get(Schema.UPLOADS, uploadId);
            return row != null
                    && row.value().state() == UploadState.OPEN
                    && cloud.store()
                            .replace(
                                    Schema.UPLOADS,
                                    uploadId,
                                    row.version(),
                                    new UploadRow(
                                            row.value().ns(),
                                            UploadState.ABORTED,
                                            row.value().createdAtMs()));
        });
    }

    void commit(Office.Desk at, Caller who, CommitRequest request) {
        boolean isNew = verdicts.value(Schema.OPERATIONS, request.opId()) == null;
        int calls = at.instance().calls();
        CommitResult result = office.answer(begin(at, who, request));
        if (!isQuiet) {
            return;
        }
        int chunks =
                request.manifest() == null ? 0 : request.manifest().chunks().size();
        requireCalls("A commit of " + chunks + " chunks", at.instance().calls() - calls, 8 + chunks);
        if (isNew && result instanceof Committed committed) {
            requirePublished(request, committed);
        }
    }

    void requirePublished(CommitRequest request, Committed committed) {
        Wake event = new Wake.Event(request.ns(), new NamespaceChanged(request.ns(), committed.seq()));
        List<Wake> heard = office.ask(
                "listen",
                () -> Stream.generate(() -> channel.await(100))
                        .takeWhile(Wake.Event.class::isInstance)
                        .toList());
        Require.that(
                "commit",
                heard.stream().anyMatch(one -> Office.fits(event, one)),
                "A commit did not publish NamespaceChanged with its journal entry.",
                "After " + committed + ", commit() must publish " + event + ", but a listener received " + heard + ".");
    }

    @SuppressWarnings("ReferenceEquality") // identity is meant
    Request<CommitResult> begin(Office.Desk at, Caller who, CommitRequest request) {
        Commit commit = new Commit(who, request, at == strict ? 1 : quotaBytes, new ArrayList<>());
        commit.applied().add(verdicts.commit(who, request, commit.quotaBytes()));
        inFlight.add(commit);
        return at.instance().begin(inWords(commit), () -> {
            CommitResult result = PlainData.copy(retrying(() -> at.service().commit(who, request)));
            inFlight.removeIf(one -> one == commit);
            List<CommitResult> allowed =
                    commit.applied().stream().flatMap(List::stream).distinct().toList();
            Committed known = verdicts.value(Schema.OPERATIONS, request.opId());
            // A file and its quota are read at different moments: a rival's commit may come in between.
            boolean isTorn = result instanceof CommitResult.QuotaExceeded
                    && commit.applied().size() > 1
                    && allowed.stream().anyMatch(CommitResult.Conflict.class::isInstance);
            boolean isAllowed = allowed.stream().anyMatch(one -> Office.fits(one, result));
            boolean isRight = (result instanceof CommitResult.Denied || known == null)
                    ? !(result instanceof Committed) && result != null && (isAllowed || isTorn)
                    : known.equals(result) && isAllowed;
            Require.that(
                    "commit",
                    isRight,
                    FixedText.of(
                            "commit() returned a result of the kind ",
                            kindOf(result),
                            " that did not match the tables. They last required ",
                            kindOf(commit.applied().getLast().getFirst()),
                            "."),
                    inWords(commit) + " returned " + result + ", but the tables allowed only " + allowed
                            + ", and its opId is " + (known == null ? "not committed." : "stored as " + known + "."));
            return result;
        });
    }

    /** A request may be written only at a moment at which nothing speaks against it. */
    private void committed(List<SimulatedStore.Change> changes) {
        for (SimulatedStore.Change change : changes) {
            List<Commit> writers = inFlight.stream()
                    .filter(one -> one.request().opId().equals(change.id()))
                    .toList();
            if (change.table().equals(Schema.OPERATIONS.name()) && change.after() != null && !writers.isEmpty()) {
                Require.that(
                        "commit",
                        writers.stream()
                                .anyMatch(one -> one.applied()
                                        .getLast()
                                        .contains(change.after().value())),
                        FixedText.of(
                                "commit() wrote a version that did not match the tables at that moment. They required a result of the kind ",
                                kindOf(writers.getFirst().applied().getLast().getFirst()),
                                "."),
                        inWords(writers.getFirst()) + " was written as "
                                + change.after().value() + " when its result" + " had to be "
                                + writers.getFirst().applied().getLast().getFirst() + ".");
            }
        }
        inFlight.forEach(one -> one.applied().add(verdicts.commit(one.who(), one.request(), one.quotaBytes())));
    }

    private static String kindOf(CommitResult result) {
        return result == null ? "null" : FixedText.nameOf(result.getClass());
    }

    /** In a graded test, the caller repeats a request that gave up early, but only after at least three faults. */
    private <R> R retrying(Supplier<R> request) {
        while (true) {
            int faultsBefore = cloud.world().injectedFaults().size();
            try {
                return request.get();
            } catch (PortException failure) {
                if (cloud.world().injectedFaults().size() - faultsBefore < 3 || Conventions.areEnforced()) {
                    throw failure;
                }
            }
        }
    }

    private static String inWords(Commit commit) {
        CommitRequest request = commit.request();
        String path = request.path().length() > 20 ? "a long path" : request.path();
        return "commit " + request.opId() + " by " + commit.who().userId() + " of " + path + " in " + request.ns()
                + " on version " + request.baseVersion()
                + (request.manifest() == null
                        ? " (a deletion)"
                        : " (" + request.manifest().size() + " bytes, upload " + request.uploadId() + ")");
    }

    <R> R ask(String what, Function<FileService, R> call) {
        return office.answer(desk.instance().begin(what, () -> retrying(() -> call.apply(desk.service()))));
    }

    void open(Caller who, String ns, String id) {
        String what = "openUpload(" + who.userId() + ", " + ns + ", " + id + ")";
        UploadRow before = verdicts.value(Schema.UPLOADS, id);
        boolean opens = verdicts.mayWrite(who, ns) && (before == null || verdicts.isOpen(id, ns));
        boolean answer = ask(what, service -> service.openUpload(who, ns, id));
        Require.about(id)
                .matches(
                        "commit",
                        "openUpload() did not return whether the caller may write and the upload is open for that namespace.",
                        what + ", whose row was " + before + ",",
                        opens,
                        answer);
        if (before != null || !opens) {
            Require.about(id)
                    .matches(
                            "commit",
                            "openUpload() changed an upload's row although it was refused or repeated.",
                            "The row after " + what,
                            before,
                            verdicts.value(Schema.UPLOADS, id));
        }
    }

    private void missing(RandomStream random, String ns) {
        String id = "query" + desk.instance().calls();
        open(Cloud.owner(), ns, id);
        if (!verdicts.isOpen(id, ns)) {
            return;
        }
        List<String> hashes = IntStream.range(0, random.nextInt(5))
                .mapToObj(i -> Cloud.DIGEST.sha256(Cloud.bytes(Draw.from(random, CONTENTS))))
                .toList();
        missing(Cloud.owner(), id, hashes);
    }

    void missing(Caller who, String id, List<String> hashes) {
        long since = cloud.world().nowMillis();
        Set<String> answer = ask("missing", service -> service.missing(who, id, hashes));
        Require.matches(
                "commit",
                "missing() did not return exactly the given hashes whose chunks are not stored.",
                "The result of missing()",
                verdicts.missing(hashes),
                answer);
        Require.that(
                "J1",
                cloud.blobs().all().stream()
                        .filter(blob -> hashes.contains(blob.key().substring(Schema.CHUNKS.length())))
                        .allMatch(blob -> blob.modifiedAt() >= since),
                "missing() must touch each chunk that is stored, but a chunk kept its old modification time.");
    }

    private void changes(Caller who, String ns, RandomStream random) {
        long after = random.chance(100) ? Long.MAX_VALUE : Draw.scaled(random, 0, 12);
        changes(who, ns, after, Draw.scaled(random, 1, 500));
    }

    void changes(Caller who, String ns, long after, int limit) {
        String what = "changes(" + who.userId() + ", " + ns + ", " + after + ", " + limit + ")";
        int calls = desk.instance().calls();
        Object answer = ask(what, service -> {
            try {
                return Returned.list("The changes", Change.class, service.changes(who, ns, after, limit));
            } catch (AccessDenied denied) {
                return "AccessDenied";
            }
        });
        List<Change> journal = cloud.store().rows(Schema.JOURNAL).stream()
                .filter(row -> row.id().startsWith(ns + "/") && row.value().seq() > after)
                .map(Row::value)
                .limit(limit)
                .toList();
        Object expected = verdicts.role(who, ns) == null ? "AccessDenied" : journal;
        Require.matches(
                "changes",
                "changes() did not return exactly the namespace's journal entries after afterSeq, in order"
                        + " and up to the limit, or throw AccessDenied for a caller without access.",
                what,
                expected,
                answer);
        if (isQuiet) {
            requireCalls(what, desk.instance().calls() - calls, 6);
        }
    }

    private static void requireCalls(String what, int calls, int limit) {
        Require.that(
                "calls",
                calls <= limit || !Conventions.areEnforced(), // only C6 charges for port calls
                "A request made more port calls than the contract allows.",
                what + " made " + calls + " port calls; the limit is " + limit + ".");
    }

    /** Invalid arguments are refused, and a request gives up when one port never answers. */
    void finish(RandomStream random) {
        Caller ann = Cloud.owner();
        String hash = Cloud.DIGEST.sha256(Cloud.bytes("a"));
        refused("openUpload without a caller", service -> service.openUpload(null, Cloud.NS, "u"));
        refused("openUpload without a namespace", service -> service.openUpload(ann, null, "u"));
        refused("openUpload without an id", service -> service.openUpload(ann, Cloud.NS, null));
        refused("missing without hashes", service -> service.missing(ann, "u", null));
        refused("commit without a request", service -> service.commit(ann, null));
        refused("commit without a path", service -> service.commit(ann, Office.deletion(null, 0, "o")));
        refused("commit without an opId", service -> service.commit(ann, Office.deletion("a", 0, null)));
        refused("commit on a negative base", service -> service.commit(ann, Office.deletion("a", -1, "o")));
        refused("commit without an upload", service -> service.commit(ann, Office.edit("a", 0, "a", "o", null)));
        for (int length = 0; length < 2; length++) {
            Manifest manifest = new Manifest(List.of(new FileChunk(hash, length)), -length, hash);
            refused(
                    length == 0 ? "commit of an empty chunk" : "commit of a size that is not that of its chunks",
                    service -> service.commit(ann, new CommitRequest(Cloud.NS, "a", 0, manifest, "o", "u")));
        }
        refused("changes after a negative seq", service -> service.changes(ann, Cloud.NS, -1, 1));
        refused("changes with a limit of 0", service -> service.changes(ann, Cloud.NS, 0, 0));
        refused("changes with a limit of 501", service -> service.changes(ann, Cloud.NS, 0, 501));

        requireGivingUp(random);
    }

    void requireGivingUp(RandomStream random) {
        Caller ann = Cloud.owner();
        String hash = Cloud.DIGEST.sha256(Cloud.bytes("a"));
        open(ann, Cloud.NS, "last");
        String port = Draw.oneOf(random, "store", "blobs");
        int[] failed = new int[1];
        faults = call -> {
            if (!call.port().equals(port)) {
                return Faults.NONE;
            }
            Require.that(
                    "answer",
                    !Conventions.exceeds(++failed[0], 8, 32),
                    "A request went on after its eighth failed port call.");
            return new Fault.Refused();
        };
        CommitRequest last = Office.edit("last", 0, "a", "last", "last");
        boolean isCommit = random.chance(500);
        Request<?> request = desk.instance().begin("a request during an outage", () -> {
            if (isCommit) {
                return desk.service().commit(ann, last);
            }
            return port.equals("blobs")
                    ? desk.service().missing(ann, "last", List.of(hash))
                    : desk.service().changes(ann, Cloud.NS, 0, 1);
        });
        cloud.world().runUntil(() -> request.state() != Request.State.RUNNING, 600_000);
        Require.that(
                "answer",
                request.state() == Request.State.FAILED,
                "Every call to one port failed, but the service did not throw the port's exception.");
    }

    private void refused(String call, Consumer<FileService> action) {
        ask(call, service -> {
            Require.refused(call, IllegalArgumentException.class, () -> action.accept(service));
            return null;
        });
    }
}
