package dev.assay.grader.cli;

import dev.assay.grader.cli.support.ExitCode;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A JVM that runs one command of the built program after another, which saves warming up a grader and a compiler for
 * each. Its commands also share test processes, except under {@link FreshProcesses}. The JVM ends with that of
 * the tests. Linux only.
 */
final class WarmGrader {
    private static final int MAX_IDLE = 4;

    /** The most recently used one comes first. */
    private static final Deque<WarmGrader> IDLE = new ConcurrentLinkedDeque<>();

    /**
     * How the JVM is started. Only commands with equal settings share one.
     *
     * @param environment all of its environment variables
     * @param mergesStreams whether standard error goes to standard output, in the order in which a terminal shows them
     */
    record Settings(Map<String, String> environment, boolean mergesStreams) {}

    private final Settings settings;
    private final Path out = Files.createTempFile("warm", ".out");
    private final Path err = Files.createTempFile("warm", ".err");
    private final Process process;

    private WarmGrader(Settings settings) throws IOException {
        this.settings = settings;
        out.toFile().deleteOnExit();
        err.toFile().deleteOnExit();
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 3<&0 4>&1 < /dev/null >> \"$0\"", out.toString()));
        command.addAll(Program.java());
        command.addAll(WarmGraderMain.FLAGS);
        Path testClasses = Checkout.root().resolve("grader/system-tests/target/test-classes");
        command.addAll(
                List.of("-cp", Program.classPath() + File.pathSeparator + testClasses, WarmGraderMain.class.getName()));
        Path errors = settings.mergesStreams() ? out : err;
        ProcessBuilder java =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
        java.environment().keySet().retainAll(settings.environment().keySet());
        java.environment().putAll(settings.environment());
        process = java.start();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::end));
    }

    /**
     * Runs a command in a JVM that has these additional environment variables and runs nothing else meanwhile.
     *
     * @param properties options of the form {@code -Dname=value}, which apply only to this command
     */
    static Program.Result run(
            Map<String, String> environment, Path folder, List<String> properties, List<String> arguments)
            throws IOException {
        return run(with(environment), folder, properties, arguments);
    }

    /** Runs a command that shares test processes, even under {@link FreshProcesses}. */
    static Program.Result setUp(Map<String, String> environment, Path folder, List<String> arguments)
            throws IOException {
        return run(with(environment), false, folder, List.of(), arguments);
    }

    private static Settings with(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(System.getenv());
        all.putAll(environment);
        return new Settings(all, false);
    }

    static Program.Result run(Settings settings, Path folder, List<String> properties, List<String> arguments)
            throws IOException {
        return run(settings, FreshProcesses.Scope.isOpen(), folder, properties, arguments);
    }

    private static Program.Result run(
            Settings settings, boolean isFresh, Path folder, List<String> properties, List<String> arguments)
            throws IOException {
        WarmGrader grader = borrow(settings);
        Program.Result result = grader.execute(isFresh, folder, properties, arguments);
        // An internal error may leave files open or locked. A refusal has the same exit code, and leaves none.
        if (result.exitCode() == ExitCode.TROUBLE && grader.hasOpenFiles()) {
            grader.end();
        } else {
            IDLE.push(grader);
        }
        if (IDLE.size() > MAX_IDLE) {
            IDLE.removeLast().end();
        }
        return result;
    }

    private static WarmGrader borrow(Settings settings) throws IOException {
        for (WarmGrader idle : List.copyOf(IDLE)) {
            if (idle.settings.equals(settings) && IDLE.remove(idle)) {
                return idle;
            }
        }
        return new WarmGrader(settings);
    }

    private Program.Result execute(boolean isFresh, Path folder, List<String> properties, List<String> arguments)
            throws IOException {
        DataOutputStream command = new DataOutputStream(process.getOutputStream());
        command.write(1);
        command.writeBoolean(isFresh);
        command.writeUTF(folder.toRealPath().toString());
        for (List<String> words : List.of(properties, arguments)) {
            command.writeInt(words.size());
            for (String word : words) {
                command.writeUTF(word);
            }
        }
        command.flush();
        CompletableFuture<Void> timeout = CompletableFuture.runAsync(
                () -> Program.kill(process),
                CompletableFuture.delayedExecutor(Program.PATIENCE_SECONDS, TimeUnit.SECONDS));
        int exitCode = process.getInputStream().read();
        timeout.cancel(false);
        if (exitCode < 0) {
            throw new AssertionError("assay %s crashed, or ran for more than %d s: %s"
                    .formatted(String.join(" ", arguments), Program.PATIENCE_SECONDS, drain(out) + drain(err)));
        }
        return new Program.Result(exitCode, drain(out), drain(err));
    }

    /** Whether the JVM holds a file other than its code, its output and the system's own files. */
    private boolean hasOpenFiles() throws IOException {
        List<Path> own = List.of(
                out.toRealPath(),
                err.toRealPath(),
                Path.of(System.getProperty("java.home")).toRealPath(),
                Path.of("/dev"),
                Path.of("/proc"),
                Path.of("/sys"));
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                // Pipes and sockets have no absolute path.
                Path file = Files.readSymbolicLink(descriptor);
                boolean isOwn = file.toString().contains(".jar") || own.stream().anyMatch(file::startsWith);
                if (file.isAbsolute() && !isOwn) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException _) {
            // A descriptor was closed meanwhile, so a thread of the command may still be running.
            return true;
        }
    }

    private static String drain(Path file) throws IOException {
        String text = Files.readString(file);
        Files.writeString(file, "");
        return text;
    }

    /** Waits for the JVM, so that its CPU time counts as that of the tests. */
    private void end() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            Program.kill(process);
        }
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
