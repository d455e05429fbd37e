package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.UNRELEASED;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.serving.UploadDesk.Answer;
import dev.assay.grader.course.serving.UploadDesk.Reason;
import dev.assay.grader.course.serving.UploadState.State;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Parallel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadDeskTest {
    private ServedFixture server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = new ServedFixture(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Answer send(String member, String lab, byte[] zip, String key) {
        Optional<String> idempotencyKey = key.isEmpty() ? Optional.empty() : Optional.of(key);
        return server.course().uploads().accept(server.member(member), lab, zip, idempotencyKey, false);
    }

    private Answer send(byte[] zip) {
        return send("ada", LAB, zip, "");
    }

    private static boolean isRetry(Answer answer) {
        return assertInstanceOf(Answer.Stored.class, answer, answer::toString).isRetry();
    }

    private static Reason reason(Answer answer) {
        return assertInstanceOf(Answer.Refused.class, answer).reason();
    }

    private List<Attempt> attempts() {
        server.settle();
        return server.course().view().ledger().counted(LAB, "ada");
    }

    @Test
    void onlyAnUploadThatEqualsTheLatestIsARetry() {
        byte[] withPom = ServedFixture.project("int points = 60;")
                .add("pom.xml", "Hello")
                .zipped();
        byte[] withDesign = ServedFixture.project("int points = 60;")
                .add("src/design/answer.md", "Because of the quorum.")
                .zipped();

        List<Boolean> retries = Stream.of(zip(60), zip(70), zip(60), withPom, withDesign, withDesign)
                .map(one -> isRetry(send(one)))
                .toList();

        assertEquals(List.of(false, false, false, true, false, true), retries);
        assertEquals(
                List.of(60_00, 70_00, 60_00, 60_00),
                attempts().stream().map(Attempt::points).toList());
    }

    @Test
    void simultaneousEqualUploadsAreOne() {
        List<Answer> answers = Parallel.map(List.of(1, 2, 3, 4), 4, _ -> send(zip(60)));

        assertEquals(1, answers.stream().filter(one -> !isRetry(one)).count());
        assertEquals(1, attempts().size());
    }

    @Test
    void anIdempotencyKeyNamesOneUpload() {
        assertFalse(isRetry(send("ada", LAB, zip(60), "first")));
        send(zip(70));

        assertTrue(isRetry(send("ada", LAB, zip(60), "first")));
        assertEquals(Reason.MALFORMED, reason(send("ada", LAB, zip(80), "first")));
        assertFalse(isRetry(send("bo", LAB, zip(60), "first")));
    }

    @Test
    void aWithdrawnUploadCanBeSentAgain() {
        send(zip(60));
        Attempt first = attempts().getFirst();
        server.folder.decide(
                new Decision.Withdraw(first.reference(LAB, first.stored().account())));
        server.course().step();

        assertFalse(isRetry(send(zip(60))));
    }

    @Test
    void aLateUploadStatesItsCostAndIsStoredOnlyWhenConfirmed() throws Exception {
        send(zip(60));
        List<String> costs = new ArrayList<>();
        for (int days : List.of(0, 1, 3)) {
            server.setTime(DUE.plus(Duration.ofDays(days)).plusSeconds(1));
            costs.add(assertInstanceOf(Answer.NeedsConfirmation.class, send(zip(70)))
                    .cost());
        }

        String best = " It counts only if it is then your best attempt.";
        assertEquals(
                List.of(
                        "This upload is 1 day late. It uses 1 free day, and loses no points." + best,
                        "This upload is 2 days late. It uses 1 free day, and loses 10 % of its test points." + best,
                        "This upload is 4 days late, which is too late to count."),
                costs);
        assertTrue(isRetry(send(zip(60))), "a late run of CI costs nothing");
        assertEquals(1, attempts().size());
        assertEquals(
                List.of("It is 4 days late, which is too late to count."),
                server.upload("ada", zip(70)).notes());
    }

    @Test
    void anExtensionAppliesBeforeAnybodyHasSubmitted() throws Exception {
        server.configure("'students': {'ada': {'extraDays': {'kv-2': 2}}},", "");
        server.setTime(DUE.plus(Duration.ofDays(22)));

        assertFalse(isRetry(send("ada", UNRELEASED, zip(60), "")));
        assertInstanceOf(Answer.NeedsConfirmation.class, send("bo", UNRELEASED, zip(60), ""));
    }

    @Test
    void refusesWhatCannotBeAnAttempt() throws Exception {
        assertEquals(Reason.NOT_FOUND, reason(send("ada", UNRELEASED, zip(60), "")));
        assertEquals(Reason.NOT_FOUND, reason(send("ada", "other", zip(60), "")));
        assertEquals(Reason.MALFORMED, reason(send(new byte[0])));
        assertEquals(Reason.MALFORMED, reason(send("class A {}".getBytes(StandardCharsets.UTF_8))));
        assertEquals(Reason.MALFORMED, reason(send(Arrays.copyOf(zip(60), UploadDesk.MAX_BYTES + 1))));
        assertEquals(Reason.CLOSED, reason(send("ta", LAB, zip(60), "")));
        server.configure("", ", 'submissions': 'download'");
        assertEquals(Reason.CLOSED, reason(send(zip(60))));
        assertEquals(List.of(), server.course().gradebook().store().uploads().unfiled());
    }

    @Test
    void anUploadWithoutSourcesGetsAResultThatSaysSo() {
        List<String> ids = Stream.of(new Bundle().add("notes.pdf", "%PDF").zipped(), Arrays.copyOf(zip(60), 40))
                .map(one -> server.upload("ada", one).id())
                .toList();
        server.settle();

        for (String id : ids) {
            UploadState state =
                    server.course().students().upload(server.member("ada"), id).orElseThrow();
            assertEquals(
                    Scorecard.Status.UNGRADABLE, state.score().orElseThrow().status());
        }
    }

    @Test
    @Tag("slow")
    void aStudentHasAHundredUploadsADay() throws Exception {
        for (int points = 0; points < UploadDesk.MAX_PER_DAY; points++) {
            assertFalse(isRetry(send(zip(points))));
        }

        assertEquals(Reason.TOO_MANY, reason(send(zip(100))));
        assertTrue(isRetry(send(zip(99))));
        assertFalse(isRetry(send("bo", LAB, zip(100), "")));
        server.advance(Duration.ofHours(25));
        assertFalse(isRetry(send(zip(100))));
    }

    @Test
    void anInstructorTriesAnUnreleasedLabWithoutAGrade() {
        Answer.Stored trial = assertInstanceOf(Answer.Stored.class, send("prof", UNRELEASED, zip(60), ""));
        server.settle();

        StudentDesk desk = server.course().students();
        String id = trial.upload().id();
        assertEquals(
                State.GRADED,
                desk.upload(server.member("prof"), id).orElseThrow().state());
        assertEquals(Optional.empty(), desk.upload(server.member("ta"), id));
        assertEquals(List.of(), server.course().view().term().marks());
    }

    @Test
    void anInstructorUploadsForAStudentWithATimeAndAReason() throws Exception {
        server.setTime(DUE.plus(Duration.ofDays(2)));
        server.upload("ada", zip(60));
        UploadDesk desk = server.course().uploads();
        Member.Staff prof = (Member.Staff) server.member("prof");
        Member.Staff marker = (Member.Staff) server.member("ta");

        assertEquals(Reason.NOT_FOUND, reason(desk.acceptFor(marker, "ada", LAB, zip(60), DUE, "By email.")));
        assertEquals(Reason.MALFORMED, reason(desk.acceptFor(prof, "ada", LAB, zip(60), DUE, " ")));
        assertEquals(
                Reason.MALFORMED,
                reason(desk.acceptFor(prof, "ada", LAB, zip(60), server.now().plusSeconds(1), "By email.")));
        assertFalse(isRetry(desk.acceptFor(prof, "ada", LAB, zip(60), DUE, "By email.")));
        assertTrue(isRetry(desk.acceptFor(prof, "ada", LAB, zip(60), DUE, "By email.")));
        assertEquals(Optional.of(DUE), attempts().getFirst().submittedAt());
        assertEquals("60", server.folder.exportedByStudent().get("ada"));
    }

    @Test
    void aNewReportIsNoRetryButLeavingItOutIs() {
        send(zip(60));

        assertFalse(isRetry(send(ServedFixture.project("int points = 60;")
                .add("report.pdf", "%PDF")
                .zipped())));
        assertTrue(isRetry(send(zip(60))));
    }

    @Test
    void aHoldForASolutionClosesOnlyAnAssignmentWithoutWork() {
        assertFalse(heldForASolution().isShown(LAB, server.now()));
        send(zip(60));
        server.settle();

        assertFalse(heldForASolution().isReleased(LAB, server.now()));
        assertTrue(
                heldForASolution().lab(server.member("bo"), LAB, server.now()).isPresent());
    }

    private CourseView heldForASolution() {
        CourseView view = server.course().view();
        ServedLab lab = view.labs().get(LAB);
        ServedLab held = new ServedLab(
                lab.assignment(), lab.inputs(), Optional.of("it has a solution"), false, false, lab.audience());
        return new CourseView(
                view.course(),
                view.ledger(),
                view.term(),
                view.members(),
                view.program(),
                Map.of(LAB, held),
                view.grades(),
                view.objection(),
                view.calculatedAt());
    }

    @Test
    void undeclaredTestsCloseAnAssignmentEvenAfterAnUpload() throws Exception {
        send(zip(60));
        server.settle();
        server.stops.put(LAB, "it has undeclared tests");
        server.restart();

        assertFalse(server.course().view().isShown(LAB, server.now()));
    }

    @Test
    void anUploadOfAWithdrawnRunCanBeSentAgain() {
        send(zip(60));
        server.folder.decide(new Decision.WithdrawRun(
                attempts().getFirst().provenance().run().number()));
        server.course().step();

        assertFalse(isRetry(send(zip(60))));
    }
}
