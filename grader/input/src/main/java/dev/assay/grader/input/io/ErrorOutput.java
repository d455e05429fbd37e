package dev.assay.grader.input.io;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the reason for a failure in the standard error of git or gh. */
public final class ErrorOutput {
    private static final int MAX_BYTES = 16 << 10;

    private ErrorOutput() {}

    /** The first line that is neither a warning nor a hint, or else the first line; empty if the text is blank. */
    public static Optional<String> firstError(String text) {
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return lines.stream()
                .filter(line -> !line.startsWith("warning:") && !line.startsWith("hint:"))
                .findFirst()
                .or(() -> lines.stream().findFirst());
    }

    /** Drains a process's standard error in the background, and yields its start once the process has ended. */
    public static CompletableFuture<String> collect(Process process) {
        return CompletableFuture.supplyAsync(
                () -> read(process),
                task -> Thread.ofPlatform().name("standard-error").daemon().start(task));
    }

    private static String read(Process process) {
        try (InputStream errors = process.getErrorStream()) {
            byte[] start = errors.readNBytes(MAX_BYTES);
            errors.transferTo(OutputStream.nullOutputStream());
            return new String(start, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "its error output cannot be read: " + e.getMessage();
        }
    }
}
