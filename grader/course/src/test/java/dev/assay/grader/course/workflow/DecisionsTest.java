package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.Corrections;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.decide.Selection;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.store.History;
import dev.assay.grader.course.update.Gradebook;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The operations as a second interface calls them. Ada is a day late, and Ben's work cannot be graded. */
class DecisionsTest {
    private static final Optional<String> NONE = Optional.empty();

    @TempDir
    private Path folder;

    private Gradebook book;
    private Decisions decisions;

    @BeforeEach
    void open() throws Exception {
        CourseFixture course = new CourseFixture(
                folder,
                (sources, _) -> sources.files().getFirst().text().contains("broken")
                        ? CourseFixture.UNGRADABLE
                        : CourseFixture.scoreJson(80));
        course.configure("'late': {'percentPerDay': 10},"
                + " 'labs': {'kv': {'due': '2020-10-09 23:59', 'submissions': 'list.csv'}}");
        course.write("ada/Solution.java", "package kv; class Solution {}");
        course.write("ben/Solution.java", "package kv; class Solution { broken }");
        course.write("list.csv", "student,path,submitted_at\nada,ada,2020-10-10 10:00\nben,ben,2020-10-09 10:00\n");
        course.update();
        book = new CourseStore(Optional.of(course.file()), course.place, false, false, _ -> {})
                .open(CourseStore.Use.IMPORT, List.of(), List.of("kv"))
                .book();
        decisions = new Decisions(book, List.of("kv"), "marker@example.edu");
    }

    @AfterEach
    void close() {
        book.close();
    }

    private static Selection of(String student) {
        return new Selection(student, "kv", NONE, Optional.empty(), false);
    }

    private static void assertChanges(String student, String grade, Recorded recorded) {
        assertEquals(1, recorded.effect().changes().size(), recorded::toString);
        var key = new ReportedGrade.Key("kv", student);
        assertEquals(key, recorded.effect().changes().getFirst().key());
        assertEquals(grade, GradeChanges.of(recorded.effect().term()).get(key).value());
    }

    @Test
    void eachDecisionReturnsItsEffectAndIsRecordedForItsAuthor() {
        assertChanges("ada", "80", decisions.retime(of("ada"), CourseFixture.DUE, "Sent by email."));
        Recorded corrected = new Corrections(decisions).correct(of("ada"), NONE, Optional.of("19/20"), "Oral exam.");
        assertChanges("ada", "95", corrected);
        assertChanges("ada", "80", decisions.undo(corrected.actions().getFirst().number(), "A mistake."));

        Recorded again = decisions.retime(of("ada"), CourseFixture.DUE.minusSeconds(60), "The receipt.");
        assertEquals(
                Set.of(new ReportedGrade.Key("kv", "ada")),
                again.effect().unchanged().keySet());

        Term term = book.term(List.of("kv"), Set.of());
        Problem problem =
                term.problems().stream().filter(Problem::isBlocking).findFirst().orElseThrow();
        GradeEffect accepted =
                decisions.accept(List.of(problem.id()), "Nothing to repair.").effect();
        assertEquals(
                List.of("ben"),
                accepted.released().stream().map(mark -> mark.student().id()).toList());

        decisions.withdraw(of("ada"), true, "Wrong lab.");
        assertEquals(List.of(), book.ledger().counted("kv", "ada"));
        assertEquals(
                Set.of("marker@example.edu"),
                Set.copyOf(book.history().authors(History.Log.ACTION).values()));
    }

    @Test
    void aRefusalHasATopicNamesNoOptionAndRecordsNothing() {
        Corrections corrections = new Corrections(decisions);
        Optional<String> five = Optional.of("5");
        Selection other = new Selection("ada", "kv", Optional.of("xyz"), Optional.empty(), false);
        Selection group = new Selection("ada", "kv", NONE, Optional.empty(), true);

        assertRefused(Topic.STUDENT, () -> decisions.drop("nobody", "Left."));
        assertRefused(Topic.STUDENT, () -> decisions.link("ada", "ada", "The same."));
        assertRefused(Topic.STUDENT, () -> decisions.separate("ada", "ada", "Two people."));
        assertRefused(Topic.REASON, () -> decisions.withdraw(of("ada"), false, " "));
        assertRefused(Topic.SUBMISSION, () -> decisions.retime(other, CourseFixture.DUE, "Email."));
        assertRefused(Topic.GROUP, () -> corrections.correct(group, NONE, five, "Oral."));
        assertRefused(Topic.TEST, () -> corrections.correct(of("ben"), Optional.of("A1"), five, "Oral."));
        assertRefused(Topic.POINTS, () -> corrections.correct(of("ada"), NONE, Optional.of("101"), "Oral."));
        assertRefused(Topic.LAB, () -> corrections.keepScores("kv", "Kept."));
        assertRefused(Topic.HISTORY, () -> decisions.undo(7, "A mistake."));
        assertRefused(Topic.HISTORY, () -> decisions.withdrawRun("99", NONE, "Wrong lab."));
        assertRefused(Topic.PROBLEM, () -> decisions.accept(List.of("000000"), "Intended."));
    }

    private void assertRefused(Topic topic, Executable request) {
        Refusal refusal = assertThrows(Refusal.class, request);
        assertEquals(topic, refusal.topic(), refusal.getMessage());
        assertFalse(refusal.getMessage().contains("--"), refusal.getMessage());
        assertTrue(book.history().entries().isEmpty());
    }
}
