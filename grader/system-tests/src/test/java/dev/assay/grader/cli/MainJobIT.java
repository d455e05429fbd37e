package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.assay.grader.cli.support.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built program grades a lab. This is the one integration test of a plain {@code ./mvnw verify}. */
@FreshProcesses
class MainJobIT {
    private static final int FULL_SCORE = 10_000;

    @TempDir
    Path folder;

    @Test
    void theReferenceGetsAllPoints() throws Exception {
        assertEquals(FULL_SCORE, score(StudentProject.REFERENCE, ExitCode.HOLDS));
    }

    @Test
    void aBuggySolutionLosesSomePoints() throws Exception {
        Path buggy = StudentProject.in(folder.resolve("buggy"))
                .flawedBy(StudentProject.REFERENCE.resolveSibling("flawed/TwoStepSave.edit"))
                .folder();

        int score = score(buggy, ExitCode.DOES_NOT_HOLD);

        assertTrue(0 < score && score < FULL_SCORE, "score: " + score);
    }

    /** Grades as the launcher does in CI, where no start-up cache is built. */
    private int score(Path submission, int exitCode) throws Exception {
        Program.Result result = new Program(folder, Map.of("CI", "true", "ASSAY_CACHES", ""))
                .launch(
                        List.of("-Dassay.launched=yes"),
                        "grade",
                        "raft-election",
                        submission.toString(),
                        "--fail-under=100");
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        return JsonParser.parseString(Files.readString(folder.resolve("assay-out/score.json")))
                .getAsJsonObject()
                .get("score")
                .getAsInt();
    }
}
