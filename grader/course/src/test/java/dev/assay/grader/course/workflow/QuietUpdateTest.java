package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.workflow.ClassUpdate.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An update asks staff only for what they must decide, and says it in full only once. */
class QuietUpdateTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final StringBuilder rows = new StringBuilder("student,path,submitted_at\n");
    private CourseFixture course;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        course = new CourseFixture(folder, Scripts::score);
    }

    private void submit(String student, String script) throws IOException {
        var version = new Scripts.Version(script, now.minus(Duration.ofDays(9)), false);
        course.write(
                "list.csv",
                rows.append(Scripts.uploads(course, student, List.of(version))).toString());
    }

    private void dueIn(int hours, String fields) throws IOException {
        course.configure("%s 'labs': {'kv': {'due': '%s', 'submissions': 'list.csv'}}"
                .formatted(fields, now.plus(Duration.ofHours(hours))));
    }

    private String output() {
        return String.join("\n", course.output);
    }

    private boolean hasCopy(String student) {
        return Files.exists(course.folder.resolve("repairs/kv/" + student));
    }

    @Test
    void unfinishedWorkIsWithheldAndLeftToItsStudentsUntilTheDeadline() throws Exception {
        for (String script : List.of("broken", "limit", "unsupported", "forbidden", "refused")) {
            submit(script, script);
        }
        dueIn(48, "");
        assertEquals(Outcome.UP_TO_DATE, course.update(), this::output);
        assertEquals("- - - - -", course.exported());
        assertEquals(
                "kv: still open, so unfinished work is left to broken, forbidden, limit, refused, unsupported",
                course.output.getLast());
        assertFalse(output().matches("(?s).*(problem|note|accept|repair).*"), this::output);
        assertFalse(Files.exists(course.folder.resolve("repairs")));
        assertEquals(List.of(), course.term().attention());

        dueIn(-1, "");
        assertEquals(Outcome.BLOCKED, course.update());
        assertEquals("- - - - -", course.exported());
        assertTrue(output().contains("this work was not tested; fix the student's copy"), this::output);
        assertTrue(hasCopy("broken"));
    }

    @Test
    void aClassWhoseFirstAttemptsAllFailToCompileIsNoWrongDownloadYet() throws Exception {
        for (String student : List.of("ada", "bo", "cy")) {
            submit(student, "broken");
        }
        dueIn(48, "");
        assertEquals(Outcome.UP_TO_DATE, course.updateAndCopy("bo"), this::output);
        assertEquals("- - -", course.exported());
        assertEquals(List.of(false, true), List.of(hasCopy("ada"), hasCopy("bo")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'students': {'ada': {'extraDays': {'kv': 1}}},     | UP_TO_DATE
            'late': {'graceMinutes': 180},                     | UP_TO_DATE
            'late': {'freeDays': 3, 'percentPerDay': 10},      | BLOCKED
            """)
    void extensionsAndGraceKeepAnAssignmentOpenButLateDaysDoNot(String fields, Outcome outcome) throws Exception {
        submit("ada", "broken");
        dueIn(-1, fields);
        assertEquals(outcome, course.update(), this::output);
        assertEquals("-", course.exported());
    }

    @Test
    void anAcceptanceDoesNotReleaseAStudentWhoStillHasTime() throws Exception {
        submit("ada", "broken");
        submit("bo", "broken");
        dueIn(-1, "'students': {'ada': {'extraDays': {'kv': 1}}},");
        course.update();
        assertEquals(List.of(false, true), List.of(hasCopy("ada"), hasCopy("bo")));

        Problem asked = course.term().problems().stream()
                .filter(Problem::needsStaff)
                .findFirst()
                .orElseThrow();
        assertEquals(Outcome.UP_TO_DATE, course.updateAndAccept(asked.id()));
        assertEquals("- 0", course.exported());
    }

    @Test
    void aProblemIsPrintedInFullOnlyWhenItHasANewCase() throws Exception {
        submit("ada", "broken");
        course.configure("'labs': {'kv': {'submissions': 'list.csv'}}");
        course.isDryRun = true;
        course.update();
        course.isDryRun = false;
        assertEquals(Outcome.BLOCKED, course.update());
        assertTrue(output().contains("ada [cannot be compiled"), this::output);

        assertEquals(Outcome.BLOCKED, course.update());
        assertEquals(
                List.of(
                        "0 final grades changed",
                        "problem: [id %s] kv: this work was not tested: ada"
                                .formatted(course.term().problems().getFirst().id()),
                        "1 grade withheld from exports and feedback. `assay class status` shows each problem in full."),
                course.output);
        assertTrue(course.term().attention().getFirst().contains("ada [cannot be compiled"));

        submit("bo", "broken");
        course.update();
        assertTrue(output().contains("ada [cannot be compiled") && output().contains("bo [cannot"), this::output);
    }
}
