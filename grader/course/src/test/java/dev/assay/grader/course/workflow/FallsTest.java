package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.ClassReport;
import dev.assay.grader.course.write.MarkTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A released grade falls only through the student's own work and exceptions, or after staff accept that. */
@Tag("slow")
class FallsTest {
    private static final String LIST = ", 'submissions': 'list.csv'";

    private CourseFixture course;
    private String rows = "student,path,submitted_at\n";

    @BeforeEach
    void release(@TempDir Path folder) throws Exception {
        course = new CourseFixture(folder, Scripts::score);
        course.configure("'attempts': 'last',", LIST);
        submit("ada", "100", -1);
        submit("bo", "75", 20);
        submit("cy", "regraded", -30);
        expect("{ada=100, bo=67.5, cy=100}");
    }

    private void submit(String student, String script, int hoursLate) throws IOException {
        rows += Scripts.uploads(
                course,
                student,
                List.of(new Scripts.Version(script, CourseFixture.DUE.plusSeconds(3600L * hoursLate), false)));
        course.write("list.csv", rows);
    }

    private void edit(String old, String now) throws IOException {
        course.write(
                CourseFile.NAME,
                Files.readString(course.folder.resolve(CourseFile.NAME)).replace(old, now));
    }

    private void expect(String grades, String... accepted) throws Exception {
        course.updateAndAccept(accepted);
        assertEquals(grades, course.exportedByStudent().toString(), () -> String.join("\n", course.output));
    }

    /** The ids in the one command that the last update has printed. */
    private String[] advised() {
        List<String> commands =
                course.output.stream().filter(line -> line.contains("--accept")).toList();
        assertEquals(1, commands.size(), commands::toString);
        return Pattern.compile("--accept (\\w+)")
                .matcher(commands.getFirst())
                .results()
                .map(one -> one.group(1))
                .toArray(String[]::new);
    }

    @Test
    void anEditOfThePolicyIsOneProblemForTheLab() throws Exception {
        edit("2020-10-09 23:59", "2020-10-08 23:59");

        expect("{ada=withheld, bo=withheld, cy=100}");
        assertTrue(
                course.output.contains(
                        "  ada [100 of 100 was released, and the course's rules have changed] (90 now, up to 100)"),
                course.output::toString);
        expect("{ada=90, bo=60, cy=100}", advised());
    }

    @Test
    void undoingTheEditOrTheAcceptanceRestoresTheEarlierState() throws Exception {
        edit("\"percentPerDay\": 10", "\"percentPerDay\": 20");
        expect("{ada=100, bo=withheld, cy=100}");
        expect("{ada=100, bo=60, cy=100}", advised());

        try (Gradebook book = course.open()) {
            book.history()
                    .add(new Decision.Undo(book.history().entries().getLast().number()), "Too soon.");
        }
        expect("{ada=100, bo=withheld, cy=100}");

        edit("\"percentPerDay\": 20", "\"percentPerDay\": 10");
        expect("{ada=100, bo=67.5, cy=100}");
    }

    @Test
    void theStudentsOwnWorkAndExceptionsNeedNoAcceptance() throws Exception {
        submit("ada", "50", 0);
        edit(
                "\"labs\"",
                "\"students\": {\"cy\": {\"grade\": {\"kv\": {\"points\": 10, \"reason\": \"Copied.\"}}}}, \"labs\"");

        expect("{ada=50, bo=67.5, cy=10}");
    }

    @Test
    void aWorseResubmissionDoesNotHideAnEditOfThePolicy() throws Exception {
        submit("bo", "50", 21);
        edit("\"percentPerDay\": 10", "\"percentPerDay\": 20");

        expect("{ada=100, bo=withheld, cy=100}");
        assertTrue(course.output.toString().contains("(40 now, up to 45)"), course.output::toString);
    }

    @Test
    void pointsLostInAFirstRubricAreTheStudentsOwn() throws Exception {
        addQuiz(80);

        expect("{ada=85, bo=54, cy=100}");
    }

    @Test
    void aFirstRubricHidesNoOtherEdit() throws Exception {
        addQuiz(70);
        expect("{ada=withheld, bo=withheld, cy=withheld}");

        addQuiz(80);
        edit("\"percentPerDay\": 10", "\"percentPerDay\": 20");
        expect("{ada=85, bo=withheld, cy=100}");
    }

    private void addQuiz(int testPoints) throws IOException {
        course.write("quiz.csv", "student,item,points\nada,quiz,5\nbo,quiz,0\ncy,quiz,20\n");
        course.configure(
                "'attempts': 'last',",
                LIST
                        + ", 'testPoints': %d, 'rubric': 'quiz.csv', 'items': {'quiz': {'max': 20}}"
                                .formatted(testPoints));
    }

    @Test
    void aChangeOfGroupsIsAFall() throws Exception {
        course.write("groups.csv", "student,group\nada,red\nbo,red\n");
        course.configure("'attempts': 'last',", LIST + ", 'groups': 'groups.csv'");

        expect("{ada=withheld, bo=67.5, cy=100}");
    }

    @Test
    void aLateUploadThatOverwritesTheBestAttemptIsAFall() throws Exception {
        edit("last", "best");
        Instant punctual = CourseFixture.DUE.minusSeconds(3600);
        course.write(
                "uploads/ada/%d/%s".formatted(punctual.getEpochSecond(), Scripts.SOURCE),
                new Scripts.Version("50", punctual, false).text("ada"));
        expect("{ada=withheld, bo=67.5, cy=100}");

        course.write("list.csv", rows.replace(punctual.toString(), "2020-10-10T12:00:00Z"));
        expect("{ada=withheld, bo=67.5, cy=100}");
        assertTrue(course.output.toString().contains("(45 now, up to 100)"), course.output::toString);
    }

    @Test
    void anotherScaleIsNoFall() throws Exception {
        course.configure("'attempts': 'last',", LIST + ", 'maxPoints': 7");

        expect("{ada=7, bo=4.73, cy=7}");
    }

    @Test
    void oneCommandAcceptsARegradeAndAnEdit() throws Exception {
        course.labVersion++;
        edit("\"percentPerDay\": 10", "\"percentPerDay\": 20");

        expect("{ada=100, bo=withheld, cy=withheld}");
        expect("{ada=100, bo=60, cy=25}", advised());
    }

    @Test
    void releasesFollowALinkAndEndWithAnErasure() throws Exception {
        submit("a-quill", "25", -40);
        expect("{a-quill=25, ada=100, bo=67.5, cy=100}");
        try (Gradebook book = course.open()) {
            book.history().add(new Decision.Link("ada", "a-quill"), "One person.");
            book.erase(book.ledger().classList().withId("bo").orElseThrow(), "Requested.");
            assertEquals(List.of(), book.ledger().releases("kv", "bo"));
        }
        edit("2020-10-09 23:59", "2020-10-08 23:59");
        course.update();

        assertEquals("withheld", course.exportedByStudent().get("a-quill"), course.exportedByStudent()::toString);
    }

    @Test
    void staffCanWithholdAGradeWithoutTellingTheStudentWhy() throws Exception {
        edit("\"labs\"", "\"students\": {\"ada\": {\"withhold\": {\"kv\": \"Suspected copying.\"}}}, \"labs\"");

        expect("{ada=withheld, bo=67.5, cy=100}");
        Term term = course.term();
        assertEquals(
                Optional.of("Suspected copying."),
                term.withheldByStaff(term.marks().getFirst()));
        StringBuilder shown = new StringBuilder(course.output.toString());
        for (MarkTable format : MarkTable.values()) {
            shown.append(
                    format.of(term.releasedMarks("kv"), new MarkTable.Terms(Instant.EPOCH, BigDecimal.TEN, Set.of())));
        }
        shown.append(Files.readString(course.folder.resolve("feedback/kv/students/ada/feedback.txt")));
        assertFalse(shown.toString().contains("copying"), shown::toString);
    }

    @Test
    void theReportAgreesWithTheExports() throws Exception {
        submit("di", "broken", -1);
        submit("eve", "50", -1);
        course.update();
        try (Gradebook book = course.open()) {
            book.correct(
                    "kv",
                    book.ledger().counted("kv", "eve").getLast(),
                    Optional.of("A3"),
                    Optional.of(25_00),
                    Optional.empty(),
                    "Allowed.");
        }
        Term term = course.term();
        String page = new ClassReport("KV", term.marks("kv"), term::isWithheld, Optional.empty(), false)
                .html(List.of(), Optional.empty())
                .replaceAll("(<[^>]*>|\\s)+", " ");

        double mean = term.releasedMarks("kv").stream()
                .flatMap(mark -> mark.points().stream())
                .mapToInt(points -> points)
                .average()
                .orElseThrow();
        assertTrue(page.contains(String.format(Locale.ROOT, "(released grades) %.1f ", mean / 100)), page);
        course.exportedByStudent()
                .forEach((student, grade) -> assertTrue(
                        page.contains(" %s %s ".formatted(student, grade.equals("withheld") ? "0 (withheld)" : grade)),
                        page));
        assertTrue(page.contains("leave out 1 withheld grade"), page);
        assertTrue(
                page.contains(
                        "violated rules A4 2 of 4 50 % 12.5 assertion ×2 A1 4 of 4 100 % 0.0 A2 4 of 4 100 % 0.0 A3 4 of 4"),
                page);
    }
}
