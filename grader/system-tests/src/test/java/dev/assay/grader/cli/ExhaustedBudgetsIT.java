package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.reports.ScoreJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a JUnit lab says about the exhausted budgets, and the calls to the course's code, in {@code junit-budgets.txt}. */
@FreshProcesses
class ExhaustedBudgetsIT {
    @TempDir
    static Path folder;

    private static String imported;
    private static Scorecard card;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Map<String, String> files =
                JUnitProject.files(Files.readString(JUnitProject.RESOURCES.resolve("junit-budgets.txt")));
        Path library = Files.writeString(folder.resolve("Out.java"), files.remove("library"));
        String classes = folder.resolve("classes").toString();
        JUnitProject.run("javac", "-d", classes, library.toString());
        JUnitProject.run(
                "jar", "--create", "--file", folder.resolve("course.jar").toString(), "-C", classes, ".");
        String submission = files.put("src/main/java/Work.java", files.remove("solution"));
        JUnitProject.write(folder.resolve("submission"), Map.of("Work.java", submission));
        JUnitProject.write(folder.resolve("project"), files);
        imported = run("new-lab work --from project --dir pack --runtime deterministic --lib course.jar"
                + " --supplied Log --hidden SecretTest --accept-weak-tests");
        Path manifest = folder.resolve("pack/labs/work/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replace("1000000000", "100000000"));
        run("grade work submission --labs pack");
        card = ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
    }

    @Test
    void aLoopThatNeverEndsIsToldFromOneThatIsCalledOften() {
        assertSays("spin", "infinite loop", "most expensive line is Work.java:6, with about 100%");
        assertSays("sum", "called many times", "most expensive line is Work.java:10");
        assertFalse(message("sum").contains("infinite"), message("sum"));
    }

    @Test
    void theMostExpensiveLineAndCallAreNamed() {
        assertSays("add", "called many times", "line is Work.java:14", "mainly in ArrayList.contains");
        assertEquals(14, test("add").line().orElseThrow());
        assertSays("wasteful", "used up its memory", "most expensive line is Work.java:21");
    }

    @Test
    void longCallsThatReturnAreNotCalledEndless() {
        assertSays("slow", "still returning", "slow algorithm");
        assertFalse(message("slow").contains("infinite"), message("slow"));
    }

    @Test
    void aFixedCostCountsForTheLineOfItsCall() {
        assertSays("trace", "line is Work.java:36", "mainly in PrintStream.println");
        assertSays("traces", "line is Work.java:41", "mainly in PrintStream.println");
        assertSays("divide", "ArithmeticException", "Work.java:45");
    }

    @Test
    void stringMethodsAreNamed() {
        assertSays("cut", "mainly in String.substring");
        assertSays("match", "mainly in a call to matches");
    }

    @Test
    void printingIsMentionedOnlyIfThereWasALot() {
        assertSays("chatty", "remove any debug output", "prints at Work.java:");
        assertFalse(message("add").contains("print"), message("add"));
    }

    @Test
    void aHiddenTestRevealsNoLineAndNoShare() {
        Scorecard.TestScore hidden = test("secret");
        assertEquals(Optional.of("FUEL"), hidden.rule());
        assertFalse(hidden.toString().matches("(?s).*(Work\\.java|%).*"), hidden.toString());
    }

    @Test
    void equivalentsOfAllowedMembersRun() {
        assertEquals(Scorecard.TestStatus.PASSED, test("flags").status(), message("flags"));
        assertEquals(Scorecard.TestStatus.PASSED, test("library").status(), message("library"));
    }

    @Test
    void courseCodeThatCannotRunIsNamedAtTheImportAndInTheGrade() {
        assertTrue(imported.lines().anyMatch("  course.Out: save()"::equals), imported);
        assertTrue(imported.lines().anyMatch("  Log: save(), close(String)"::equals), imported);
        assertTrue(imported.contains("Log.java:2") && !imported.contains("Log.java:0"), imported);
        assertSays("libraryFile", "The course's class course.Out uses a call to new java.io.File", "Work.java:31");
        assertSays("suppliedFile", "The course's class Log uses", "Log.java:2");
    }

    private static void assertSays(String title, String... parts) {
        for (String part : parts) {
            assertTrue(message(title).contains(part), message(title));
        }
    }

    private static String message(String title) {
        return test(title).message().orElse("");
    }

    private static Scorecard.TestScore test(String title) {
        return card.tests().stream()
                .filter(test -> test.title().equals(title))
                .findFirst()
                .orElseThrow();
    }

    private static String run(String command) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }
}
