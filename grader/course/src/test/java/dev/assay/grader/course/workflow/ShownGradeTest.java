package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.ClassReport;
import dev.assay.grader.course.write.FillRequest;
import dev.assay.grader.course.write.PlatformFile;
import dev.assay.grader.course.write.WithheldNotes;
import dev.assay.grader.course.write.feedback.FeedbackRecord;
import dev.assay.grader.course.write.feedback.FeedbackSettings;
import dev.assay.grader.course.write.feedback.StudentFeedback;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page that shows a final grade shows the export's, and never a test score in its place. */
final class ShownGradeTest {
    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void gradeAClassOutOfForty() throws Exception {
        course = new CourseFixture(folder, Scripts::score);
        course.configure("'students': {'eve': {'excused': ['kv']}},", ", 'maxPoints': 40, 'submissions': 'list.csv'");
        List<String> rows = new ArrayList<>(List.of("student,path,submitted_at"));
        rows.add(upload("ada", "75", "09"));
        rows.add(upload("bo", "broken", "09"));
        rows.add(upload("cy", "100", "16"));
        rows.add(upload("eve", "100", "09"));
        course.write("list.csv", String.join("\n", rows));
        course.update();
    }

    private String upload(String student, String script, String day) throws IOException {
        course.write(
                student + "/" + Scripts.SOURCE, new Scripts.Version(script, CourseFixture.DUE, false).text(student));
        return "%s,%<s,2020-10-%s 12:00".formatted(student, day);
    }

    private void acceptAll() throws Exception {
        course.updateAndAccept(course.term().problems().stream()
                .filter(Problem::needsStaff)
                .map(Problem::id)
                .toArray(String[]::new));
    }

    private String file(String student, String name) throws IOException {
        return Files.readString(folder.resolve("feedback/kv/students/" + student + "/" + name));
    }

    private void assertHeadline(String student, String ofText, String ofPage) throws IOException {
        assertEquals(
                "Key/value: " + ofText,
                file(student, "feedback.txt").lines().findFirst().orElseThrow());
        String page = file(student, "report.html");
        assertTrue(page.contains("<title>Final grade " + ofPage + ":"), page);
        assertEquals(ofText.contains("/"), page.contains("<strong class=\"total\">"), student);
    }

    @Test
    void theHeadlineIsTheExportedGradeOrSaysWhyThereIsNone() throws Exception {
        assertEquals(Map.of("ada", "30", "bo", "withheld", "cy", "-", "eve", "-"), course.exportedByStudent());
        assertHeadline("ada", "30 / 40", "30 / 40");
        assertHeadline("bo", "not available yet", "(not available yet)");
        assertHeadline("cy", "too late to count", "(too late to count)");
        assertHeadline("eve", "excused", "(excused)");
        assertTrue(file("cy", "feedback.txt").contains("\nTest score: 40 / 40\n"));
        assertTrue(file("eve", "report.html").contains("the test score of 40 / 40"));

        acceptAll();

        assertEquals("0", course.exportedByStudent().get("bo"));
        assertHeadline("bo", "0 / 40", "0 / 40");
        for (String name : List.of("feedback.txt", "report.html")) {
            assertFalse(
                    file("bo", name).contains("not graded") || file("bo", name).contains("try again"), name);
        }
    }

    @Test
    void oneStudentsRecordRendersTheirFilesAndOnlyTheirChangesAlterItsDigest() throws Exception {
        FeedbackRecord ada = record("ada", Audience.STUDENT);
        FeedbackRecord cy = record("cy", Audience.STUDENT);
        try (Gradebook book = course.open()) {
            byte[] page = ada.render(book.store())
                    .files()
                    .items()
                    .get(StudentFeedback.PAGE)
                    .bytes();
            assertEquals(file("ada", "report.html"), new String(page, StandardCharsets.UTF_8));
            Attempt attempt = book.ledger().counted("kv", "ada").getFirst();
            book.correct("kv", attempt, Optional.empty(), Optional.of(90_00), Optional.empty(), "Oral.");
        }

        FeedbackRecord corrected = record("ada", Audience.STUDENT);
        assertNotEquals(ada.digest(), corrected.digest());
        assertEquals(ada.forGroup().digest(), corrected.forGroup().digest());
        assertEquals(cy.digest(), record("cy", Audience.STUDENT).digest());
        assertNotEquals(cy.digest(), record("cy", Audience.STUDENT_FULL).digest());
        try (Gradebook book = course.open()) {
            String shared = corrected.forGroup().render(book.store()).standaloneText();
            assertTrue(shared.startsWith("Key/value\n\nTest score: 30 / 40\n") && !shared.contains("Oral"), shared);
        }
    }

    @Test
    void theLabsReportOpensWithWhatIsWithheldAndUsesTheAssignmentsScale() {
        try (Gradebook book = course.open()) {
            Attempt attempt = book.ledger().counted("kv", "ada").getFirst();
            book.correct("kv", attempt, Optional.empty(), Optional.of(90_00), Optional.empty(), "Oral.");
            Term term = course.term();
            String id = term.problems().getFirst().id();
            String page = ClassReport.of("KV", term, "kv", book.store(), Optional.empty(), false)
                    .html(List.of(), Optional.empty());
            String opening = page.substring(page.indexOf("<h2"), page.indexOf("<h2>Grade distribution"));
            for (String text : List.of("Needs attention", "Withheld:</strong> bo", "--accept " + id)) {
                assertTrue(opening.contains(text), opening);
            }
            assertTrue(page.contains("<a href=\"#problem-%s\">0 (withheld)</a>".formatted(id)));
            assertTrue(page.contains("Corrected from 30 to 36 points"));
            assertTrue(page.contains("leaves out 1 submission that"));
            String anonymous = ClassReport.of("KV", term, "kv", book.store(), Optional.empty(), true)
                    .html(List.of(), Optional.empty());
            assertFalse(Pattern.compile("\\b(ada|bo)\\b").matcher(anonymous).find());
        }
    }

    @Test
    void aCanvasCellWaitsForTheStudentsDeadlineUnlessTheAssignmentIsNamed() throws Exception {
        course.configure(
                "'students': {'cy': {'due': {'kv': '2999-01-01 12:00'}}},",
                ", 'maxPoints': 40, 'column': 'KV', 'submissions': 'list.csv'");
        course.update();
        acceptAll();
        String header = "Student,ID,SIS Login ID,KV (7)\n";

        assertEquals(header + "Ada,1,ada,30\nCy,2,cy,\n", canvas(Optional.empty()));
        assertTrue(course.output.toString().contains("the deadline has not passed for cy;"), course.output::toString);
        assertEquals(header + "Ada,1,ada,30\nCy,2,cy,40\n", canvas(Optional.of("kv")), course.output::toString);

        course.configure("'labs': {'kv': {'due': '2999-01-01 12:00', 'maxPoints': 40, 'submissions': 'list.csv'}}");
        course.update();

        assertEquals("Student,ID,SIS Login ID\nAda,1,ada\nCy,2,cy\n", canvas(Optional.empty()));
    }

    @Test
    void anExportNamesTheStudentsWhoAreStillUnmarked() throws Exception {
        course.write("rubric.csv", "student,design\nada,\nbo,1\ncy,1\neve,1\n");
        course.configure(
                "",
                ", 'maxPoints': 40, 'testPoints': 30, 'submissions': 'list.csv', 'rubric': 'rubric.csv',"
                        + " 'items': {'design': {'max': 10}}");
        course.update();
        Term term = course.term();

        List<String> notes = WithheldNotes.of(
                term, "kv", term.marks("kv").stream().filter(term::isWithheld).toList());

        assertEquals("kv: not exported until design is marked: ada", notes.getLast());
    }

    private String canvas(Optional<String> lab) throws Exception {
        course.write("canvas.csv", "Student,ID,SIS Login ID,Quiz (6),KV (7)\nAda,1,ada,3,\nCy,2,cy,,\n");
        try (Gradebook book = course.open()) {
            Term term = course.term();
            FillRequest request = new FillRequest(
                    book.ledger(),
                    term,
                    lab,
                    Optional.empty(),
                    term::releasedMarks,
                    Fixtures.noExports(),
                    course.output::add,
                    IllegalArgumentException::new);
            return new String(PlatformFile.CANVAS.fill(folder.resolve("canvas.csv"), request), StandardCharsets.UTF_8);
        }
    }

    private FeedbackRecord record(String student, Audience audience) {
        Mark mark = course.term().releasedMarks("kv").stream()
                .filter(one -> one.student().id().equals(student))
                .findFirst()
                .orElseThrow();
        return FeedbackRecord.of(mark, new FeedbackSettings(course.manifest, audience, "1"))
                .orElseThrow();
    }
}
