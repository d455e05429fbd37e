package dev.assay.labs.filestorage.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Calls of an instance of the service that go wrong: what it answers is what has happened. */
@Part(id = "C", title = "The metadata service")
final class UnknownOutcomes {
    private static final Caller ANN = Cloud.owner();

    @Test
    @Check(
            id = "C3",
            title = "A commit takes effect once, even when it is retried after any fault",
            points = 3,
            hint = "A call that timed out may or may not have taken effect. Retry from the reads, and read the row of"
                    + " the opId last, because an earlier attempt can take effect while you read the others.",
            hintFor = "commit")
    void once(FileStorageSolution solution) {
        List<Fault> faults = new ArrayList<>(Fault.COMMON);
        faults.add(new Fault.LateEffect(1_015));
        faults.add(new Fault.LateEffect(4_000));
        World.Setup setup = Office.setup(solution, Schedule.of(1)).withLatency(Latency.millis(2, 3));
        new Explorer(setup).everyCallOf(call -> call.instance().startsWith("instance"), faults, world -> {
            Office office = new Office(solution, new Cloud(world, Schedule.of(1)));
            office.store("one");
            office.store("two");
            List<CommitResult> answers = new ArrayList<>();
            for (CommitRequest request : List.of(
                    Office.edit("f", 0, "one", "op1", "up1"),
                    Office.edit("f", 1, "two", "op2", "up2"),
                    Office.deletion("f", 2, "op3"))) {
                answers.add(insist(office, request));
            }
            world.runFor(10_000);
            Commits.is(
                    "three commits in a row",
                    List.of(new Committed(1, 1), new Committed(2, 2), new Committed(3, 3)),
                    answers);
            Commits.is(
                    "repeating the second of three commits",
                    new Committed(2, 2),
                    office.commit(ANN, Office.edit("f", 1, "two", "op2", "up2")));
            Commits.is("counting the journal entries after three commits", 3, office.changes(ANN, 0, 10).size());
            Commits.is("reading the file's row after three commits", new FileEntry(3, null), office.cloud().entry("f"));
        });
        Faults several = call ->
                call.instance().equals("instance") && call.index() < survivableFailures() ? new Fault.LostRequest() : Faults.NONE;
        Office office = new Office(solution, new Cloud(new World(setup.withFaults(several)), Schedule.of(1)));
        office.store("one");
        office.open(ANN, Cloud.NS, "up");
        Office.Desk desk = office.desk("instance");
        Request<CommitResult> asked = desk.instance().begin(
                "commit", () -> desk.service().commit(ANN, Office.edit("f", 0, "one", "op", "up")));
        office.world().runUntil(() -> asked.state() != Request.State.RUNNING, 120_000);
        Require.that("answer", asked.isAnswered(), "commit gave up or did not return after a few failed port calls."
                + " It must try again until the eighth failure.");
        List<Long> calls = new ArrayList<>();
        late(solution, setup, 60_000, calls);
        for (long at : calls) {
            for (int later = 0; later < 3; later++) {
                long millis = at + later;
                setup.schedule().trial().runCase(() -> late(solution, setup, millis, new ArrayList<>()));
            }
        }
        readings(solution, setup);
        patience(solution, setup, "openUpload", service -> service.openUpload(ANN, Cloud.NS, "another"));
        List<String> hashes = List.of(Cloud.DIGEST.sha256(Cloud.bytes("one")));
        patience(solution, setup, "missing", service -> service.missing(ANN, "up", hashes));
        patience(solution, setup, "changes", service -> service.changes(ANN, Cloud.NS, 0, 5));
    }

    /** Retrying is required, but the exact number of attempts is a convention. */
    private static int survivableFailures() {
        return Conventions.areEnforced() ? 7 : 2;
    }

    /** Every method, and not only commit, goes on after a few failed calls and gives up when all calls fail. */
    private static void patience(
            FileStorageSolution solution, World.Setup setup, String method, Function<FileService, ?> call) {
        for (int failures : new int[] {survivableFailures(), Integer.MAX_VALUE}) {
            Faults lost = one -> one.instance().equals("instance") && one.index() < failures
                    ? new Fault.LostRequest()
                    : Faults.NONE;
            Office office = new Office(solution, new Cloud(new World(setup.withFaults(lost)), Schedule.of(1)));
            office.open(ANN, Cloud.NS, "up");
            Office.Desk desk = office.desk("instance");
            Request<?> asked = desk.instance().begin(method, () -> call.apply(desk.service()));
            office.world().runUntil(() -> asked.state() != Request.State.RUNNING, 600_000);
            Require.that(
                    "answer",
                    asked.state() == (failures < Integer.MAX_VALUE ? Request.State.ANSWERED : Request.State.FAILED),
                    FixedText.of(method, "()", failures < Integer.MAX_VALUE
                            ? " gave up before its eighth failed port call."
                            : " did not let the port's exception escape although every call failed."));
        }
    }

    /**
     * A commit is written without an answer, and comes through while the next attempt looks around.
     *
     * @param millis when it comes through, after it was sent
     * @param next gets the moments of the instance's calls after that one, in ms after it
     */
    private static void late(FileStorageSolution solution, World.Setup setup, long millis, List<Long> next) {
        World[] now = new World[1];
        long[] sent = {-1};
        Faults one = call -> {
            if (!call.instance().equals("instance") || sent[0] < 0 && !Office.isWriting(call)) {
                return Faults.NONE;
            }
            if (sent[0] >= 0) {
                next.add(now[0].nowMillis() - sent[0]);
                return Faults.NONE;
            }
            sent[0] = now[0].nowMillis();
            return new Fault.LateEffect(millis);
        };
        now[0] = new World(setup.withFaults(one));
        Office office = new Office(solution, new Cloud(now[0], Schedule.of(1)));
        office.put(ANN, "f", 0, "one", "op1");
        office.store("two");
        office.open(ANN, Cloud.NS, "up2");
        Office.Desk desk = office.desk("instance");
        Commits.is(
                "a commit whose timed-out write takes effect during the reads of its retry",
                new Committed(2, 2),
                office.answer(desk.instance().begin(
                        "commit", () -> desk.service().commit(ANN, Office.edit("f", 1, "two", "op2", "up2")))));
    }

    /** One call goes wrong while an instance is asked what is missing and what has changed. */
    private static void readings(FileStorageSolution solution, World.Setup setup) {
        List<Fault> faults = List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Refused());
        new Explorer(setup).everyCallOf(call -> call.instance().equals("reader"), faults, world -> {
            Office office = new Office(solution, new Cloud(world, Schedule.of(1)));
            office.put(ANN, "f", 0, "one", "op1");
            office.open(ANN, Cloud.NS, "up2");
            Office.Desk desk = office.desk("reader");
            String there = Cloud.DIGEST.sha256(Cloud.bytes("one"));
            String nowhere = Cloud.DIGEST.sha256(Cloud.bytes("nowhere"));
            Set<String> missing = office.answer(desk.instance().begin(
                    "missing", () -> desk.service().missing(ANN, "up2", List.of(there, nowhere))));
            Require.that("commit", missing.contains(nowhere), "missing() must list every requested chunk that is not"
                    + " stored, but left one out.");
            List<Change> changes =
                    office.answer(desk.instance().begin("changes", () -> desk.service().changes(ANN, Cloud.NS, 0, 5)));
            Commits.is("counting the entries that changes() returns after one commit", 1, changes.size());
        });
    }

    /** A client that asks again when the instance dies; an answer without one is an error of the service. */
    private static CommitResult insist(Office office, CommitRequest request) {
        for (int i = 0; i < 5; i++) {
            Office.Desk desk = office.desk("instance" + request.opId() + i);
            Request<CommitResult> asked = desk.instance().begin("upload and commit", () -> {
                if (request.uploadId() != null && !desk.service().openUpload(ANN, Cloud.NS, request.uploadId())) {
                    // it may be done already
                    return desk.service().commit(ANN, request);
                }
                return desk.service().commit(ANN, request);
            });
            office.world().runUntil(() -> asked.state() != Request.State.RUNNING, 120_000);
            if (asked.isAnswered()) {
                return asked.result();
            }
            if (asked.state() == Request.State.FAILED) {
                throw Violation.of(
                        "answer",
                        "A commit let a port's exception escape after a single failed call. It must find out what"
                                + " happened and try again.",
                        "After one call that went wrong, a commit ends with "
                                + asked.failure().getClass().getSimpleName()
                                + ". It must find out whether the call took effect, and try again.");
            }
        }
        throw Violation.of("answer", "commit never returned.");
    }
}
