package dev.assay.grader.publish.github;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.testing.Await;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The grading workflow's main step, with a program that only exits. */
@EnabledOnOs(OS.LINUX)
class GradingStepTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "$ASSAY_FAILED_CHECK_CODE, 0", "1, 1", "3, 3", "134, 134"})
    void noExitCodeOfJavaItselfIsTolerated(String code, int expected, @TempDir Path folder) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("assay/bin")).resolve("assay"), "exit " + code);
        try (InputStream workflow = GitHubRepositories.class.getResourceAsStream("grade.yml")) {
            String step = new String(workflow.readAllBytes(), UTF_8)
                    .replaceFirst("(?s).*Grade and post.*?run: \\|(.*?)\n      - .*", "$1");
            Process shell = new ProcessBuilder("bash", "-ec", step)
                    .directory(folder.toFile())
                    .start();
            assertEquals(expected, Await.exit(shell));
        }
    }
}
