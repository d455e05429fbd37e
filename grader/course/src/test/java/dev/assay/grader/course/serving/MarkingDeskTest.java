package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.MarkedCourse.FILE;
import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.calculate.MarkSheet;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.serving.WorkToMark.State;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.Bundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Marks from the browser: how they are saved, which work they belong to, and when students see them. */
@Tag("slow")
class MarkingDeskTest {
    private static final String PAIR = "id,group\nada,one\nbo,one\n";

    private MarkedCourse course;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        course = new MarkedCourse(folder);
    }

    @AfterEach
    void stop() {
        course.close();
    }

    private Optional<String> next(String marker, String after) {
        return course.desk()
                .next(course.staff(marker), LAB, after)
                .map(work -> work.mark().student().id());
    }

    private Optional<String> review(String student) {
        return course.served
                .course()
                .students()
                .review(course.served.member(student), LAB)
                .map(page -> new String(page, UTF_8));
    }

    @Test
    void marksStayHiddenUntilTheyArePublishedAndThenShowAtOnce() {
        course.upload("ada", zip(80));
        course.passDeadline();
        course.give("ada", "design", "7,5");
        course.give("ada", "style", "2");
        course.comment("ada", 2, "Name it <b>well</b>.");
        course.served.settle();

        assertEquals("withheld", course.exported("ada"));
        assertEquals(Optional.empty(), course.shown("ada"));
        assertEquals(Optional.empty(), review("ada"));
        assertFalse(course.feedback("ada").matches("(?s).*(Name it|design).*"), course.feedback("ada"));
        assertEquals(List.of(), course.served.course().view().term().attention());

        long publication = course.publish();
        assertEquals("85.5", course.exported("ada"));
        assertTrue(review("ada").orElseThrow().contains("Name it &lt;b&gt;well"));
        assertTrue(course.feedback("ada").contains(FILE + ", line 2:\n    class Solution"), course.feedback("ada"));
        course.give("ada", "style", "");
        assertEquals(Optional.of("87.5"), course.shown("ada"));

        course.decide(decisions -> decisions.undo(publication, ""));
        assertEquals("withheld", course.exported("ada"));
        assertEquals(Optional.empty(), review("ada"));
    }

    @Test
    void aSetGradeDoesNotRevealHiddenMarks() throws Exception {
        course.upload("ada", zip(80));
        course.passDeadline();
        course.give("ada", "design", "7");
        course.configure("'students': {'ada': {'grade': {'kv': {'points': 50, 'reason': 'Agreed.'}}}},", "");

        assertEquals("50", course.exported("ada"));
        assertFalse(course.feedback("ada").contains("design"), course.feedback("ada"));
    }

    @Test
    void aRepeatedRequestStoresNothingAndAnOutdatedOneGetsTheOtherVersion() {
        course.upload("ada", zip(80));
        WorkToMark page = course.open("ta", "ada");
        MarkedWork read = page.sheet().work();

        MarkingDesk.Slot first = course.desk().savePoints(page, read, "design", "7", 0);
        assertEquals(
                first.entry().map(Entry::number),
                course.desk().savePoints(page, read, "design", "7.0", 0).entry().map(Entry::number));
        course.comment("ada", 1, "Same.");
        course.comment("ada", 1, "Same.");
        assertEquals(2, course.actions());

        course.give("ada", "design", "9");
        MarkingDesk.Slot conflict = course.desk()
                .savePoints(
                        page, read, "design", "3", first.entry().orElseThrow().number());
        Entry theirs = conflict.entry().orElseThrow();
        assertTrue(conflict.isConflict());
        assertEquals("9 by Second marker", MarkSheet.marking(theirs).value() + " by " + page.authorOf(theirs));
        assertEquals(3, course.actions());

        course.desk().undo(page, theirs.number());
        course.desk().undo(page, theirs.number());
        assertEquals(4, course.actions());
        course.passDeadline();
        course.publish();
        assertEquals("87", course.exported("ada"));
    }

    @Test
    void whatCannotCountIsRefused() {
        course.upload("ada", zip(80));
        course.upload("bo", zip(70));
        for (String typed : List.of("11", "-1", "7.125", "1e1", "seven", "99999999999")) {
            assertThrows(Refusal.class, () -> course.give("ada", "design", typed), typed);
        }
        assertThrows(Refusal.class, () -> course.give("ada", "report", "1"));
        assertThrows(Refusal.class, () -> course.comment("ada", 3, "Beyond the last line."));
        assertThrows(Refusal.class, () -> course.comment("ada", 1, "x".repeat(TypedText.MAX_CHARS + 1)));
        MarkedWork ofBo = course.open("tb", "bo").sheet().work();
        assertThrows(Refusal.class, () -> course.desk().savePoints(course.open("tb", "ada"), ofBo, "design", "1", 0));
        assertEquals(0, course.actions());
    }

    @Test
    void otherWorkWaitsForAConfirmationAndEarlierWorkKeepsItsMarks() {
        course.upload("ada", zip("\nint points = 60;"));
        course.give("ada", "design", "8");
        course.comment("ada", 3, "Why 60?");
        WorkToMark stalePage = course.open("tb", "ada");
        course.upload("ada", zip("\n// Faster now.\nint other;\nint points = 60;\nint more;"));
        course.passDeadline();
        course.publish();
        // The page that still shows the first attempt loses nothing.
        course.desk().savePoints(course.open("tb", "ada"), stalePage.sheet().work(), "style", "1", 0);

        WorkToMark changed = course.open("tb", "ada");
        assertEquals(State.CHANGED, changed.state());
        assertEquals("withheld", course.exported("ada"));
        assertTrue(changed.changes().getFirst().contains("+// Faster now."), changed.changes()::toString);
        String outdated = MarkingDesk.confirmation(stalePage.sheet());
        assertThrows(Refusal.class, () -> course.desk().confirm(changed, outdated));

        course.give("ada", "design", "5");
        assertEquals("withheld", course.exported("ada"));
        course.confirm("ada");
        assertEquals("64", course.exported("ada"));
        assertEquals(1, course.open("tb", "ada").sheet().comments().size());

        Attempt second = changed.mark().attempt().orElseThrow();
        course.decide(
                decisions -> decisions.withdraw(DecisionDesk.selection(changed, second, false), false, "Copied."));
        assertEquals("67", course.exported("ada"));
    }

    @Test
    void commentsAloneNeedAConfirmationToo() {
        course.upload("ada", zip(60));
        course.comment("ada", 1, "Keep me.");
        course.upload("ada", zip(70));
        course.give("ada", "design", "8");
        course.passDeadline();
        course.publish();
        assertEquals("withheld", course.exported("ada"));

        course.confirm("ada");
        assertTrue(course.feedback("ada").contains("Keep me."));
    }

    @Test
    void documentsBesideTheCodeArePartOfTheWork() {
        Function<String, byte[]> report = text ->
                ServedFixture.project("int points = 60;").add("report.md", text).zipped();
        course.upload("ada", report.apply("First."));
        course.give("ada", "design", "8");
        course.upload("ada", zip(50));
        course.upload("ada", report.apply("Second."));
        course.upload("ada", new Bundle().add("appendix.pdf", "%PDF").zipped());

        WorkToMark work = course.open("tb", "ada");
        assertEquals("Second.", new String(work.documents().files().get("report.md"), UTF_8));
        assertEquals(
                Set.of("appendix.pdf", "report.md"), work.documents().files().keySet());
        assertEquals(1, work.sheet().unconfirmed().size());
    }

    @Test
    void marksOnAPartnersLaterWorkLeaveTheEarlierWorkAlone() throws Exception {
        course.served.write("groups.csv", PAIR);
        course.configure("'students': {'bo': {'due': {'kv': '2020-10-20 23:59'}}},", ", 'groups': 'groups.csv'");
        course.upload("ada", zip(60));
        course.give("ada", "design", "8");
        course.publish();
        course.served.setTime(DUE.plus(Duration.ofDays(5)));
        course.upload("bo", zip(90));
        course.confirm("bo");
        course.give("bo", "style", "2");
        course.comment("bo", 1, "Only for the later work.");

        assertEquals("68 96", course.exported("ada") + " " + course.exported("bo"));
        assertFalse(course.feedback("ada").contains("later work"));
    }

    @Test
    void aDeductionNeverBecomesABonus() throws Exception {
        course.upload("ada", zip(80));
        course.passDeadline();
        course.give("ada", "design", "8");
        course.give("ada", "style", "1");
        course.publish();
        course.served.configure(MarkedCourse.STAFF, MarkedCourse.RUBRIC.replace("'deduction': true,", ""));

        assertEquals("withheld", course.exported("ada"));
        assertEquals(Optional.of(87_00), course.open("tb", "ada").mark().points());
    }

    @Test
    void aCommentFollowsItsLine() {
        course.upload("ada", zip("\nint a;\nint points = 60;\nint b;\n"));
        course.comment("ada", 4, "On the points.");
        course.comment("ada", 5, "On b.");
        course.upload("ada", zip("\nint x;\nint y;\nint a;\nint points = 60;\nint c;\nint d;\n"));

        assertEquals(
                List.of(new LineComment(FILE, 6, "On the points."), new LineComment(FILE, 7, "On b.")),
                course.open("tb", "ada").comments().stream()
                        .map(WorkToMark.Comment::content)
                        .toList());
    }

    @Test
    void aChangedDesignAnswerIsOtherWorkUnlessItIsLate() {
        Function<String, byte[]> answer = text -> ServedFixture.project("int points = 60;")
                .add("src/design/answer.md", text)
                .zipped();
        course.upload("ada", answer.apply("First."));
        course.upload("bo", answer.apply("First."));
        course.give("ada", "design", "8");
        course.give("bo", "design", "8");
        course.upload("ada", answer.apply("Second."));
        course.passDeadline();
        course.upload("bo", answer.apply("Late."));
        course.publish();

        assertEquals("withheld", course.exported("ada"));
        assertTrue(course.open("tb", "ada").changes().getFirst().contains("-First.\n+Second."));
        assertEquals("68", course.exported("bo"));
        assertEquals(1, course.open("tb", "bo").design(true).newest().files().size());
    }

    @Test
    void nextGivesEachMarkerAnotherStudentAndAGroupOnce() throws Exception {
        course.served.write("groups.csv", PAIR);
        course.configure("'students': {'dee': {'due': {'kv': '2020-10-12 23:59'}}},", ", 'groups': 'groups.csv'");
        List.of("ada", "cy", "dee").forEach(student -> course.upload(student, zip(80)));
        assertEquals(Optional.empty(), next("tb", ""));
        course.passDeadline();

        assertEquals(Optional.of("ada"), next("ta", ""));
        assertEquals(Optional.of("cy"), next("tb", ""));
        assertEquals(Optional.empty(), next("prof", ""));
        course.served.advance(Reservations.LIFETIME);
        assertEquals(Optional.of("ada"), next("prof", ""));

        course.give("bo", "design", "9");
        assertEquals(Optional.of("cy"), next("prof", "ada"));
        assertEquals(Optional.empty(), next("prof", "cy"));
        course.publish();
        assertEquals("89 89", course.exported("ada") + " " + course.exported("bo"));
    }

    @Test
    void aMarkerGetsOnlyTheirOwnStudentsAndComments() {
        course.upload("ada", zip(80));
        course.upload("dee", zip(80));
        course.comment("ada", 1, "For section A.");
        course.comment("dee", 1, "For section B.");

        assertEquals(Optional.empty(), course.desk().student(course.staff("ta"), LAB, "dee"));
        assertEquals(List.of("For section A."), course.desk().reusableComments(course.staff("ta"), LAB));
        long ofDee = course.open("tb", "dee").history().getFirst().entry().number();
        assertThrows(Refusal.class, () -> course.desk().undo(course.open("ta", "ada"), ofDee));
    }

    @Test
    void aRubricFileNeedsNoPublishingAndMustAgree() throws Exception {
        course.served.write("rubric.csv", "student,design\nada,6\nbo,6\ncy,\n");
        course.configure("", ", 'rubric': 'rubric.csv'");
        List.of("ada", "bo", "cy").forEach(student -> course.upload(student, zip(80)));
        course.passDeadline();
        course.give("bo", "design", "7");
        course.give("cy", "design", "7");
        assertEquals("86 withheld", course.exported("ada") + " " + course.exported("cy"));
        assertEquals(State.MARKED, course.open("tb", "ada").state());

        course.publish();
        assertEquals("withheld 87", course.exported("bo") + " " + course.exported("cy"));
        course.give("bo", "design", "6");
        assertEquals("86", course.exported("bo"));
    }

    @Test
    void afterPublishingAnUploadNeedsAnExtension() throws Exception {
        course.configure("'students': {'bo': {'due': {'kv': '2020-10-12 23:59'}}},", "");
        course.upload("ada", zip(80));
        course.passDeadline();
        course.publish();
        UploadDesk uploads = course.served.course().uploads();

        var refused = uploads.accept(course.served.member("ada"), LAB, zip(90), Optional.empty(), true);
        assertEquals(
                UploadDesk.Reason.CLOSED,
                assertInstanceOf(UploadDesk.Answer.Refused.class, refused).reason());
        course.upload("ada", zip(80));
        course.upload("bo", zip(90));
        assertInstanceOf(
                UploadDesk.Answer.Stored.class,
                uploads.acceptFor(course.staff("prof"), "cy", LAB, zip(5), DUE, "Ill."));
    }

    @Test
    void anErasureLeavesThePartnerTheMarksAndNothingOfASingleStudent() throws Exception {
        course.served.write("groups.csv", PAIR);
        course.configure("", ", 'groups': 'groups.csv'");
        for (String student : List.of("ada", "cy")) {
            course.upload(
                    student,
                    ServedFixture.project("int points = 60;")
                            .add("src/design/a.md", student)
                            .zipped());
            course.give(student, "design", "8");
            course.comment(student, 1, "A comment for " + student.length());
        }
        course.passDeadline();
        course.publish();
        course.served.course().requests().ask(course.served.member("cy"), LAB, false, "design", "Why not 9?");
        String answerOfCy = course.open("tb", "cy").sheet().work().design().getFirst();

        Gradebook book = course.served.course().gradebook();
        for (String student : List.of("ada", "cy")) {
            book.erase(book.ledger().classList().withId(student).orElseThrow(), "Asked.");
        }
        course.served.settle();

        assertEquals(State.MARKED, course.open("tb", "bo").state());
        assertEquals(List.of(), course.served.course().view().term().attention());
        assertTrue(course.feedback("bo").contains("A comment for 3"), course.feedback("bo"));
        assertEquals(Optional.empty(), book.store().designAnswers().find(answerOfCy));
        assertFalse(book.history().entries().toString().matches("(?s).*(for 2|Why not).*"));
    }

    @Test
    void aRenameKeepsMarksAnswersAndThePublication() throws Exception {
        course.upload(
                "ada",
                ServedFixture.project("int points = 60;")
                        .add("src/design/a.md", "Mine.")
                        .zipped());
        course.give("ada", "design", "8");
        course.passDeadline();
        course.publish();

        Gradebook book = course.served.course().gradebook();
        book.store().renaming().move(LAB, "other");
        assertEquals(List.of(), book.ledger().designVersions(LAB));
        assertEquals(1, book.ledger().designVersions("other").size());
        assertEquals(1, book.ledger().reviews().inForce("other", "ada").size());
        assertTrue(book.ledger().reviews().publication("other").isPresent());
    }
}
