package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts in {@code .ci} must not leave out a check without saying so. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class ChecksSelectionTest {
    private static final String COURSE = "grader/course/src/main/java/dev/assay/grader/course/";
    private static final String CLI = "grader/cli/src/main/java/dev/assay/grader/cli/";

    @ParameterizedTest
    @CsvSource({
        "labs/chat/lab.json, lab chat, lab paxos",
        "solutions/raft-log/reference/A.java, lab raft-key-value, all",
        "labs/map-reduce/lab.json, step contracts, test ClassIT",
        "grader/course/src/main/java/A.java, test TermIT, step labs",
        "grader/course/src/main/java/A.java, test CourseSiteIT, test TutorialsIT",
        "grader/questions/src/main/java/A.java, test QuestionsIT, test FaultSweepTest",
        "grader/server/src/main/java/A.java, test ServeIT, step labs",
        "grader/server/src/main/java/A.java, test OpenApiTest, all",
        "grader/course/src/main/java/A.java, test OpenApiTest, all",
        "docs/tutorials/first-upload.md, test ServeIT, all",
        COURSE + "write/CanvasColumn.java, test TermIT, test WorkersIT",
        COURSE + "write/CanvasColumn.java, test CanvasColumnTest, test QuestionsIT",
        COURSE + "write/CsvText.java, test QuestionsIT, all",
        COURSE + "write/Unused.java, test WorkersIT, all",
        CLI + "course/ClassExportCommand.java, test TermIT, test WorkersIT",
        CLI + "course/WorkerCommand.java, test WorkersIT, test CheckIT",
        CLI + "course/GradeCommand.java, test CheckIT, step contracts",
        CLI + "author/VerifyCommand.java, step labs, all",
        "grader/reports/src/main/java/A.java, generated all, all",
        "grader/reports/src/main/java/A.java, test FaultSweepTest, step contracts",
        "grader/authoring/src/main/java/dev/assay/grader/authoring/importer/A.java, test JUnitLabIT, test RunIT",
        "grader/authoring/src/main/java/dev/assay/grader/authoring/importer/A.java, lab concurrent-gateway, all",
        "grader/authoring/src/main/java/dev/assay/grader/authoring/verify/A.java, all, step labs",
        "docs/tutorials/first-lab.md, test TutorialsIT, all",
        "docs/how-to/deque/checkstyle.xml, test TutorialsIT, all",
        "CHANGELOG.md, test PublishedIT, test TutorialsIT",
        "decisions/labs.md, test InstalledProgramIT, all",
        "solutions/README.md, test InstalledProgramIT, all",
        "labs/framework/simulator/src/main/java/A.java, all, lab simulator",
        "grader/course/pom.xml, all, step labs",
        "an unknown file, all, step labs"
    })
    void aChangeSelectsWhatItCanAffect(String path, String selected, String leftOut) throws Exception {
        List<String> checks =
                shell(0, "echo '" + path + "' | .ci/affected").lines().toList();

        assertTrue(checks.contains(selected) && !checks.contains(leftOut), checks::toString);
    }

    @Test
    void theWorkflowsJobsCoverAllSteps() throws Exception {
        String ofJobs = shell(0, ".ci/run --dry-run $(sed -n 's/^          - //p' .github/workflows/build.yml)");

        assertEquals(Set.of(shell(0, ".ci/run --dry-run").split(" ", -1)), Set.of(ofJobs.split(" ", -1)));
    }

    @Test
    void aJobOfAPullRequestRunsOnlyItsOwnSteps() throws Exception {
        assertTrue(shell(0, ".ci/run --dry-run --changed HEAD build").matches("(?s)steps: build(;.*)?\n"));
        assertTrue(shell(2, ".ci/run --dry-run --changed HEAD lint").contains("there is no step lint"));
    }

    @Test
    void theStyleCheckFailsInCiWithoutTheHistory() throws Exception {
        assertTrue(shell(1, "CI=true GIT_DIR=missing .ci/style").contains("git fetch --unshallow"));
    }

    @Test
    void onlyAListedSkipPasses(@TempDir Path folder) throws Exception {
        Path report = Files.createDirectories(folder.resolve("target/failsafe-reports"))
                .resolve("TEST-a.xml");
        String expected = """
                  <testcase name="locked" classname="dev.assay.UploadFinderTest(long)" time="0.0">
                    <skipped/>
                  </testcase>
                """;
        Files.writeString(report, expected);
        assertEquals("", shell(0, ".ci/skips '" + folder + "'"));

        Files.writeString(report, expected + expected.replace("locked", "other(Path)[1]"));
        assertTrue(shell(1, ".ci/skips '" + folder + "'").endsWith(".\nUploadFinderTest#other\n"));
    }

    private static String shell(int exitCode, String command) throws Exception {
        return new Shell(Checkout.root()).run(exitCode, command);
    }
}
