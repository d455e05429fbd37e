package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs programs such as git with a time limit, so that one that hangs fails only its own test. */
public final class Commands {
    private Commands() {}

    /** Runs a command that must succeed, and returns its output and errors. */
    public static String run(ProcessBuilder command) throws IOException, InterruptedException {
        return run(command, "");
    }

    /** The same with text for the standard input. */
    public static String run(ProcessBuilder command, String input) throws IOException, InterruptedException {
        // With pipes, reading or writing could block before the time limit starts.
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Path folder = temporary.folder();
            Path in = Files.writeString(folder.resolve("in"), input);
            Path out = folder.resolve("out");
            Process process = command.redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectErrorStream(true)
                    .start();
            int exitCode = Await.exit(process);
            String output = new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
            assertEquals(0, exitCode, () -> command.command() + "\n" + output);
            return output;
        }
    }
}
