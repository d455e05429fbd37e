package dev.assay.grader.sandbox.examine;

import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.bytecode.compile.CompilerProcess;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.sandbox.isolate.ProcessLimits;
import dev.assay.grader.sandbox.isolate.SandboxLayer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a Java tool that reads a submission, confined like a test process. It can read its jars and one folder. */
public final class ToolSandbox implements CompilerProcess.Confinement {
    private final SandboxDetection sandbox;

    ToolSandbox(SandboxDetection sandbox) {
        this.sandbox = sandbox;
    }

    /** A sandbox for tools with these jars. {@link Examiner#tools} saves probing the machine a second time. */
    public static ToolSandbox around(List<Path> jars) {
        return new ToolSandbox(SandboxDetection.around(() -> jars));
    }

    /** A sandbox for the compiler. The machine is probed only when a process is first started. */
    public static ToolSandbox forCompiler() {
        return new ToolSandbox(SandboxDetection.around(Compiler::jars));
    }

    /**
     * When a tool is stopped.
     *
     * @param cpuTime applies only where the sandbox has resource limits
     * @param timeout wall-clock time
     */
    public record Limits(Duration cpuTime, Duration timeout) {}

    /** Writes a tool's standard input and reads its standard output. */
    public interface Conversation<T> {
        /** Throws {@link IOException} if the output is malformed or incomplete. */
        T with(OutputStream input, InputStream output) throws IOException;
    }

    /** The tool started but gave no complete answer. The message is a clause, such as "it exited with code 137". */
    public static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        Stopped(String message, IOException cause) {
            super(message, cause);
        }
    }

    /**
     * Starts a tool, and ends it after the conversation.
     *
     * @param folder its working folder, alone in a temporary folder; both are opened to a separate user, if one is used
     * @throws IOException if the tool cannot be started
     */
    public <T> T run(JvmStart start, CacheUse cache, Path folder, Limits limits, Conversation<T> conversation)
            throws IOException, Stopped {
        if (sandbox.sandboxStatus().layersOn().contains(SandboxLayer.USER)) {
            openToOthers(folder);
        }
        ProcessLimits confined =
                ProcessLimits.STANDARD.withCpuSeconds(limits.cpuTime().toSeconds());
        try (JvmChildProcess tool = JvmChildProcess.startIn(folder, sandbox, start, cache, confined, () -> {});
                SilenceTimeout timeout = new SilenceTimeout(limits.timeout(), limits.timeout(), tool::kill)) {
            try {
                return conversation.with(tool.orders(), tool.answers());
            } catch (IOException e) {
                String fate = timeout.isOver()
                        ? "did not finish within %d s"
                                .formatted(limits.timeout().toSeconds())
                        : tool.fate();
                String error =
                        PrintableText.line(tool.errors().lines().findFirst().orElse(""), 300);
                throw new Stopped("it " + fate + (error.isEmpty() ? "" : " (" + error + ")"), e);
            }
        }
    }

    @Override
    public CompilerProcess.Confined start(JvmStart start, CacheUse cache) throws IOException {
        Path parent = Files.createTempDirectory(JvmChildProcess.folderPrefix()).toRealPath();
        try {
            Path folder = Files.createTempDirectory(parent, "jars");
            if (sandbox.sandboxStatus().layersOn().contains(SandboxLayer.USER)) {
                openToOthers(folder);
            }
            JvmChildProcess child = JvmChildProcess.startIn(
                    folder, sandbox, start, cache, ProcessLimits.STANDARD, () -> Folders.delete(parent));
            return new CompilerProcess.Confined(new ConfinedCompiler(child, System.nanoTime()), folder);
        } catch (IOException e) {
            Folders.delete(parent);
            throw e;
        }
    }

    private record ConfinedCompiler(JvmChildProcess child, long startNanos) implements CompilerProcess {
        /** The child finds its JVM when it is first asked for the CPU time, and Bubblewrap needs a moment to start it. */
        private static final Duration LAUNCH = Duration.ofSeconds(2);

        @Override
        public OutputStream orders() {
            return child.orders();
        }

        @Override
        public InputStream answers() {
            return child.answers();
        }

        @Override
        public Optional<Duration> cpuTime() {
            return System.nanoTime() - startNanos < LAUNCH.toNanos() ? Optional.of(Duration.ZERO) : child.cpuTime();
        }

        @Override
        public boolean isAlive() {
            return child.exitCode().isEmpty();
        }

        @Override
        public void kill() {
            child.kill();
        }

        @Override
        public void close() {
            child.close();
        }
    }

    private static void openToOthers(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.toList()) {
                Files.setPosixFilePermissions(
                        path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
        Files.setPosixFilePermissions(folder.getParent(), PosixFilePermissions.fromString("rwx--x--x"));
    }
}
