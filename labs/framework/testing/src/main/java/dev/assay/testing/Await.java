package dev.assay.testing;

import java.time.Duration;

/** Waits for a process that a test has started, but not forever. */
public final class Await {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private Await() {}

    /**
     * Waits until the process has ended, and returns its exit code.
     *
     * @throws AssertionError after five minutes, when it also kills the process and its descendants
     */
    public static int exit(Process process) throws InterruptedException {
        return exit(process, LIMIT);
    }

    /** The same with another limit. */
    public static int exit(Process process, Duration limit) throws InterruptedException {
        if (process.waitFor(limit)) {
            return process.exitValue();
        }
        String command = ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().commandLine())
                .orElse("process " + process.pid());
        ProcessHandle.of(process.pid())
                .ifPresent(handle -> handle.descendants().forEach(ProcessHandle::destroyForcibly));
        process.destroyForcibly();
        throw new AssertionError("did not end within " + limit.toSeconds() + " s: " + command);
    }
}
