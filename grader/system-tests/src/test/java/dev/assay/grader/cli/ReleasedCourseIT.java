package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Continues a course that 0.12.0 wrote, and compares it with that release's own reports. The script
 * {@code released/make-6e93a49ee} tells what happened to each student.
 */
class ReleasedCourseIT {
    private static final Path RELEASED =
            Checkout.root().resolve("grader/system-tests/src/test/resources/released/6e93a49ee");

    /** A problem in the status, with its lab and its students. Its wording and its id may change. */
    private static final Pattern PROBLEM = Pattern.compile("(?m)^ *\\[\\w+ \\p{XDigit}+] (\\w+): .*?(student-\\d.*)$");

    @TempDir
    private Path folder;

    @BeforeEach
    void unpackCourse() {
        unpack("class");
        unpack("packs");
    }

    @Test
    void gradesProblemsAndHistoryAreThoseOfTheReleaseAlsoAfterAnUpdate() throws Exception {
        assertReleasedReports();

        assertContains("0 final grades changed", run(1, "class update"));

        assertReleasedReports();
    }

    @Test
    void keepingScoresEndsTheOpenFallAndLeavesTheAcceptedOne() throws Exception {
        run(0, "class correct --lab counter --keep-scores --reason Kept.");

        String grades = run(0, "class export --lab counter");
        assertContains("Student 2,,counter,53,", grades);
        assertContains("Student 3,,counter,102,", grades);
    }

    @Test
    void undoingAnAcceptanceWithholdsItsGradeAgain() throws Exception {
        run(0, "class undo 1 --reason Reopened.");
        run(0, "class undo 6 --reason Reopened.");

        String grades = run(1, "class export --lab counter");
        assertContains("Student 1,,counter,104,", grades);
        assertContains("Student 2,,counter,,", grades);
        assertContains("Student 4,,counter,,", grades);
    }

    @Test
    void aGradeThatFallsBelowTheReleasedOneIsWithheld() throws Exception {
        editCourse("\"percentPerDay\": 10", "\"percentPerDay\": 20");
        editCourse("\"max\": 60", "\"max\": 50");

        run(1, "class update");

        String grades = run(1, "class export");
        assertContains("Student 1,,tally,108,", grades);
        assertContains("Student 2,,tally,,", grades);
        assertContains("Student 1,,rules,130,", grades);
        assertContains("Student 2,,rules,,", grades);
    }

    @Test
    void staffCanReleaseTheGradeThatTheyWithheld() throws Exception {
        editCourse("\"withhold\": { \"rules\": \"Waiting for the integrity office.\" }", "");

        run(1, "class update");

        assertContains("Student 3,,rules,130,", run(0, "class export --lab rules"));
    }

    @Test
    void attemptsAndPointsThatOnlyTheDatabaseHasCanBeTakenBack() throws Exception {
        run(0, "class undo 5 --reason Mistaken.");
        assertContains("Student 1,,tally,105,100,", run(0, "class export --lab tally"));

        run(0, "class withdraw student-1 --lab tally --reason Mistaken.");
        assertContains("Student 1,,tally,55,50,", run(0, "class export --lab tally"));
    }

    @Test
    void theExamGetsTheSameMarksAgain() throws Exception {
        run(0, "class answers returned --out again.csv");

        assertEquals(Files.readAllLines(RELEASED.resolve("exam.csv")), Files.readAllLines(folder.resolve("again.csv")));
    }

    @Test
    void aStudentsProjectIsCheckedAndThenUpdated() throws Exception {
        unpack("junit-student");
        Path work = folder.resolve("uploads/counter/student-1/Counter.java");
        Path source = folder.resolve("counter/src/main/java/Counter.java");
        Files.copy(work, source, StandardCopyOption.REPLACE_EXISTING);

        assertContains("passed", run(0, "check counter counter --labs counter/.assay/labs"));

        run(0, "publish students counter --labs pack --ignore-course --out new");
        assertContains("Updated counter from edition ", run(0, "update new/counter counter"));
        assertEquals(Files.readString(work), Files.readString(source));
    }

    @Test
    void theBuiltLabGradesWithThePublicAndTheHiddenTest() throws Exception {
        assertContains("50 / 100", run(0, "grade counter uploads/counter/student-3 --labs built-labs"));
    }

    private void assertReleasedReports() throws Exception {
        assertEquals(
                Files.readAllLines(RELEASED.resolve("term.csv")),
                run(1, "class export --format csv").lines().toList());
        assertEquals(
                Files.readAllLines(RELEASED.resolve("history.txt")),
                run(0, "class history").lines().toList());

        String released = Files.readString(RELEASED.resolve("status.txt"));
        String status = run(0, "class status");
        assertEquals(studentRows(released), studentRows(status));
        assertEquals(2, problems(released).size(), released);
        assertEquals(problems(released), problems(status));
    }

    /** Unlike an export, the status shows what each withheld grade would be. */
    private static List<String> studentRows(String status) {
        return status.lines()
                .filter(line -> line.startsWith("student-"))
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    private static List<String> problems(String status) {
        return PROBLEM.matcher(status)
                .results()
                .map(problem -> problem.group(1) + ": " + problem.group(2))
                .sorted()
                .toList();
    }

    private void editCourse(String before, String after) throws IOException {
        Path file = folder.resolve("course.json");
        String course = Files.readString(file);
        assertContains(before, course);
        Files.writeString(file, course.replace(before, after));
    }

    private void unpack(String archive) {
        String zip = RELEASED.resolve(archive + ".zip").toString();
        assertEquals(
                0,
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "--extract", "--file", zip, "--dir", folder.toString()));
    }

    private String run(int exitCode, String command) throws Exception {
        Program.Result result = new Program(folder).runWithoutTraining(command.split(" ", -1));
        assertEquals(exitCode, result.exitCode(), command + ": " + result);
        return result.out();
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), "expected \"%s\" in:%n%s".formatted(expected, text));
    }
}
