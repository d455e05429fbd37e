package dev.assay.grader.cli.terminal;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** The lines that a user types at a terminal, read in the background. Safe for use by several threads. */
public final class TypedLines {
    private static final long FOREGROUND_POLL_MILLIS = 200;

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final BooleanSupplier ownsTerminal;
    private volatile boolean hasEnded;

    private TypedLines(BooleanSupplier ownsTerminal) {
        this.ownsTerminal = ownsTerminal;
    }

    /** Starts reading standard input, but only if both it and standard output are terminals. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal
    public static TypedLines ofThisProcess(Terminal terminal) {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return new TypedLines(() -> false);
        }
        TypedLines typed =
                new TypedLines(Terminal.isWindows() ? () -> true : JobControl.withoutStopOnRead()::isForeground);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, console.charset()));
        Thread.ofPlatform().daemon().name("typed lines").start(() -> typed.readAll(in, terminal));
        return typed;
    }

    /** Whether a user can type: false without a terminal, in a background job, and after the end of the input. */
    public boolean isAvailable() {
        return !hasEnded && ownsTerminal.getAsBoolean();
    }

    /** Whether {@link #poll} has a line to return. */
    public boolean hasLine() {
        return !lines.isEmpty();
    }

    /** Whether a line that is not empty is waiting. */
    public boolean hasCommand() {
        return lines.stream().anyMatch(line -> !line.isEmpty());
    }

    /** Takes the next line, without surrounding white space. Never waits. */
    public Optional<String> poll() {
        return Optional.ofNullable(lines.poll());
    }

    private void readAll(BufferedReader in, Terminal terminal) {
        try {
            for (String line = readLine(in); line != null; line = readLine(in)) {
                lines.add(line.strip());
            }
            terminal.say("the input has ended; press Ctrl-C to stop");
        } catch (IOException e) {
            terminal.say("cannot read from the terminal (%s); press Ctrl-C to stop".formatted(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hasEnded = true;
        }
    }

    /** A read fails in a background job, and is repeated when the job returns to the foreground. */
    private String readLine(BufferedReader in) throws IOException, InterruptedException {
        while (true) {
            while (!ownsTerminal.getAsBoolean()) {
                Thread.sleep(FOREGROUND_POLL_MILLIS);
            }
            try {
                return in.readLine();
            } catch (IOException e) {
                if (ownsTerminal.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }
}
