package dev.assay.grader.course.github;

import dev.assay.grader.course.ProcessEnd;
import dev.assay.grader.course.TemporaryFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs {@code gh} and {@code git} without a terminal and with a time limit.
 *
 * @param environment all variables that they get, including the token
 */
record Subprocess(Map<String, String> environment) implements Host {
    private static final int TIMEOUT_SECONDS = 120;

    @Override
    public Output run(List<String> command, String input) throws GitHubException {
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Path folder = temporary.folder();
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectInput(
                            Files.writeString(folder.resolve("in"), input).toFile())
                    .redirectOutput(folder.resolve("out").toFile())
                    .redirectError(folder.resolve("err").toFile());
            Map<String, String> variables = builder.environment();
            variables.clear();
            variables.putAll(environment);
            // Traces could print the token, and colors would break the JSON.
            variables.keySet().removeIf(name -> name.matches("GIT_TRACE.*|GIT_CURL_VERBOSE|(GH_)?DEBUG|.*_FORCE.*"));
            variables.putAll(Map.of("GIT_TERMINAL_PROMPT", "0", "GH_NO_UPDATE_NOTIFIER", "1", "NO_COLOR", "1"));
            Process process = builder.start();
            try {
                if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    throw new GitHubException(
                            "%s did not finish in %d s".formatted(command.getFirst(), TIMEOUT_SECONDS),
                            new TimeoutException());
                }
            } finally {
                if (process.isAlive()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                }
            }
            ProcessEnd.stopIfNear();
            return new Output(process.exitValue(), text(folder.resolve("out")), text(folder.resolve("err")));
        } catch (IOException e) {
            throw new GitHubException(
                    "cannot run %s (%s); check that it is installed".formatted(command.getFirst(), e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GitHubException("interrupted", e);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void pause(Duration time) throws GitHubException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GitHubException("interrupted", e);
        }
    }
}
