package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.ClassTransfer;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.bytecode.weave.OnDemandLibrary;
import dev.assay.grader.input.io.ChildEnvironment;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.sandbox.isolate.ProcessLimits;
import dev.assay.grader.sandbox.isolate.Sandbox;
import dev.assay.grader.sandbox.isolate.WriteConfinement;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * A child as a JVM of its own, of the JDK that we run on: without environment, in an empty folder, with its own jars,
 * the lab and nothing else on its class path, and in the sandbox that the system offers. Where there is none, the
 * folder is its own; in a sandbox all children have the same one, which none of them can list or write to.
 */
final class JvmChildProcess implements ChildProcess {
    private static final int PATIENCE_AT_END_SECONDS = 5;

    /**
     * Most examinations are over before the optimising compiler would have paid for its work, and on a full machine its
     * threads would take the processors from other examinations: C1 only, and the collector without threads.
     */
    static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx512m",
            // What a handler allocates dies at once: a small space for it stays in the processor's caches, and a third
            // of the usual pages has to be fetched from the system.
            "-Xmn16m",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            // An exception that the JVM throws has to say the same whether its code is compiled or not.
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:MaxJavaStackTraceDepth=32",
            // Identity hash codes from a constant instead of from a random number.
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2",
            // Standard output belongs to the protocol.
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            MemoryShortage.LOG_FLAG,
            "-Duser.language=en",
            "-Duser.country=US",
            "-Duser.timezone=UTC",
            "-Dfile.encoding=UTF-8",
            // Fibers are virtual threads on a scheduler of ours, and one that is dropped must not stay in a list.
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "-Djdk.trackAllThreads=false",
            // The standard runtime replaces the name resolver and the datagram sockets.
            "--add-opens=java.base/java.net=ALL-UNNAMED",
            // It lists the virtual threads, because one of them may be starting a server.
            "--add-opens=java.base/jdk.internal.vm=ALL-UNNAMED",
            // It also forgets the log files that a test has left open.
            "--add-opens=java.logging/java.util.logging=ALL-UNNAMED",
            // Footprint reads the fields of admitted JDK classes that can hold data.
            "--add-opens=java.base/java.io=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/java.nio.charset=ALL-UNNAMED",
            "--add-opens=java.base/java.text=ALL-UNNAMED",
            "--add-opens=java.base/java.time.format=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
            "--add-opens=java.base/java.util.regex=ALL-UNNAMED");

    private final Process process;
    private final Runnable cleanUp;
    private volatile InputStream answers;
    private final OutputTail errors;
    private final Thread killer;
    /** Empty until the CPU time is first requested. */
    private Optional<ProcessHandle> jvm = Optional.empty();

    private JvmChildProcess(Process process, Runnable cleanUp) {
        this.process = process;
        this.cleanUp = cleanUp;
        this.answers = new BufferedInputStream(process.getInputStream());
        this.errors = OutputTail.of(process.getErrorStream());
        this.killer = Thread.ofPlatform().name("end test process").unstarted(this::end);
        Runtime.getRuntime().addShutdownHook(killer);
    }

    /**
     * Starts a child.
     *
     * @param start how, {@link #FLAGS} included
     * @param cache what makes the start cheap, if there is such a thing
     */
    static JvmChildProcess start(SandboxDetection sandbox, JvmStart start, CacheUse cache) throws IOException {
        // Between two looks, somebody who has built anew may have tidied it away.
        Optional<Path> file = cache.file().filter(Files::isReadable);
        List<String> more = new ArrayList<>(file.isPresent() ? cache.flags() : List.of());
        Optional<Sandbox> isolation = sandbox.isolation();
        if (isolation.isPresent()) {
            more.add(temporaryFiles(Path.of(".")));
            List<Path> readable = new ArrayList<>(start.classPath());
            file.ifPresent(readable::add);
            return new JvmChildProcess(
                    isolation.get().start(start.command(more), readable, ProcessLimits.STANDARD), () -> {});
        }
        Path folder = Files.createTempDirectory(folderPrefix());
        more.add(temporaryFiles(folder));
        try {
            return new JvmChildProcess(startUnwalled(folder, start.command(more)), () -> Folders.delete(folder));
        } catch (IOException e) {
            Folders.delete(folder);
            throw e;
        }
    }

    /**
     * Starts a child of the standard runtime in a new private folder, which is deleted when the child ends.
     *
     * @param confinement one that works on this machine; empty to start the child without a sandbox
     * @param libraries a lab's jar, which the child loads apart from its class path
     */
    static JvmChildProcess startWriting(
            SandboxDetection sandbox, Optional<WriteConfinement> confinement, JvmStart start, CacheUse cache, Optional<Path> libraries)
            throws IOException {
        Optional<Path> file = cache.file().filter(Files::isReadable);
        List<String> more = new ArrayList<>(file.isPresent() ? cache.flags() : List.of());
        Optional<Sandbox> isolation = confinement.flatMap(_ -> sandbox.isolation());
        Path folder = Files.createTempDirectory(folderPrefix()).toRealPath();
        Runnable cleanUp = () -> delete(folder, isolation);
        try {
            Path work = Files.createDirectory(folder.resolve("work"));
            more.addAll(List.of(temporaryFiles(Files.createDirectory(folder.resolve("tmp"))), "-Duser.home=" + work,
                    "-Dassay.confined=" + isolation.isPresent()));
            if (confinement.equals(Optional.of(WriteConfinement.SEPARATE_USER))) {
                more.addAll(List.of("-Dassay.withoutLandlock=true", "--enable-native-access=ALL-UNNAMED"));
            }
            List<Path> readable = new ArrayList<>(start.classPath());
            file.ifPresent(readable::add);
            libraries.ifPresent(readable::add);
            libraries.ifPresent(jar -> more.add("-D%s=%s".formatted(ExaminationOrder.LIBRARIES_PROPERTY, jar)));
            return new JvmChildProcess(isolation.isPresent()
                    ? isolation.get().startWriting(confinement.orElseThrow(), start.command(more), readable, work)
                    : startUnwalled(work, start.command(more)), cleanUp);
        } catch (IOException e) {
            cleanUp.run();
            throw e;
        }
    }

    /** Starts a child in an existing folder, which it may read. */
    static JvmChildProcess startIn(Path folder, SandboxDetection sandbox, JvmStart start, CacheUse cache, ProcessLimits limits,
            Runnable cleanUp) throws IOException {
        Optional<Path> file = cache.file().filter(Files::isReadable);
        List<String> command = start.command(file.isPresent() ? cache.flags() : List.of());
        List<Path> readable = new ArrayList<>(start.classPath());
        file.ifPresent(readable::add);
        Optional<Sandbox> isolation = sandbox.isolation();
        return new JvmChildProcess(isolation.isPresent()
                ? isolation.get().startIn(folder, command, readable, limits)
                : startUnwalled(folder, command), cleanUp);
    }

    private static void delete(Path folder, Optional<Sandbox> isolation) {
        if (!Folders.delete(folder) && isolation.isPresent()) {
            try {
                isolation.get().deleteAsOwner(folder);
            } catch (IOException e) {
                // A temporary folder that stays behind must not cost the submission its grade.
            }
        }
    }

    /** Answers the child's requests for metered classes whenever its frames are read. */
    JvmChildProcess serving(OnDemandLibrary library) {
        answers = new ClassTransfer(answers, ClassTransfer.MAX_NAME_BYTES,
                name -> ClassTransfer.write(orders(), library.classFile(new String(name, StandardCharsets.UTF_8))));
        return this;
    }

    /** Waits until the child exits by itself, and says whether it succeeded in time. */
    boolean succeedsWithin(Duration timeout) throws InterruptedException {
        return process.waitFor(timeout) && process.exitValue() == 0;
    }

    /** Says whose children's folders they are, for several graders may share a place for temporary files. */
    static String folderPrefix() {
        return "assay-child-" + ProcessHandle.current().pid() + "-";
    }

    private static String temporaryFiles(Path folder) {
        return "-Djava.io.tmpdir=" + folder;
    }

    private static Process startUnwalled(Path folder, List<String> command) throws IOException {
        ProcessBuilder java = new ProcessBuilder(command).directory(folder.toFile());
        return ChildEnvironment.TESTS.applyTo(java).start();
    }

    @Override
    public OutputStream orders() {
        return process.getOutputStream();
    }

    @Override
    public InputStream answers() {
        return answers;
    }

    /** A JVM that ends by itself takes a third of a second to do so. */
    @Override
    public void done() {
        kill();
    }

    @Override
    public void kill() {
        process.destroyForcibly();
    }

    @Override
    public String fate() {
        try {
            return process.waitFor(PATIENCE_AT_END_SECONDS, TimeUnit.SECONDS)
                    ? "exited with code " + process.exitValue()
                    : "closed its output but did not exit";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "closed its output";
        }
    }

    @Override
    public OptionalInt exitCode() {
        return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    @Override
    public Optional<Duration> cpuTime() {
        if (jvm.isEmpty() && process.isAlive()) {
            // Bubblewrap runs the JVM as a descendant of the process that was started. Other systems have no sandbox,
            // and on Windows the JVM's descendant is its console host.
            boolean mayBeWrapped = System.getProperty("os.name").equals("Linux");
            jvm = ProcessHandle.of(process.pid()).map(started -> started.descendants()
                    .filter(one -> mayBeWrapped && one.children().findAny().isEmpty())
                    .findFirst()
                    .orElse(started));
        }
        return jvm.flatMap(handle -> handle.info().totalCpuDuration());
    }

    @Override
    public String errors() {
        return errors.text();
    }

    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException shuttingDown) {
            // Then it runs just now.
        }
    }

    private void end() {
        process.destroyForcibly();
        try {
            process.waitFor(PATIENCE_AT_END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (Closeable end : List.of(process.getOutputStream(), answers)) {
            try {
                end.close();
            } catch (IOException e) {
                // What was yet to be written, nobody is there to read.
            }
        }
        cleanUp.run();
    }
}
