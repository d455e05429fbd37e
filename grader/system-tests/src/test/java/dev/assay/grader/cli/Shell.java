package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the scripts in {@code .ci} without the settings of the run that these tests are part of. */
record Shell(Path folder) {
    /** Returns the output and errors of a command, which must end with this exit code. */
    String run(int exitCode, String command) throws IOException, InterruptedException {
        Path log = Files.createTempFile("shell", ".log");
        try {
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            shell.environment().keySet().removeIf(name -> name.matches("ROTATION|ALL_SOLUTIONS|IN_FULL|GIT_.*"));
            int actual = Await.exit(shell.start());
            String output = Files.readString(log);
            assertEquals(exitCode, actual, output);
            return output;
        } finally {
            Files.delete(log);
        }
    }
}
