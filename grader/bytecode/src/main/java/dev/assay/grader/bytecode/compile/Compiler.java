package dev.assay.grader.bytecode.compile;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.ChildEnvironment;
import dev.assay.grader.input.io.JarLocation;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compiles submissions, one at a time, in a process of its own that can be killed. The process is started with the
 * first submission and stays for the next ones; it is replaced when a submission has exhausted or killed it. Safe for
 * use by several threads, which then wait for each other.
 */
public final class Compiler implements AutoCloseable {
    static final Duration STANDARD_BACKSTOP = Duration.ofSeconds(60);
    private static final int LOOK_MILLIS = 250;
    /** So many backstops may pass by the clock. */
    private static final int MOST_WAITING = 10;

    private static final JvmStart START = new JvmStart(
            JvmStart.shortRun(
                    "-Xmx512m", "-XX:-UsePerfData",
                    "-XX:+DisableAttachMechanism", "-XX:+DisplayVMOutputToStderr", "-Xlog:disable",
                    "-Duser.language=en", "-Duser.country=US", "-Dfile.encoding=UTF-8"),
            List.of(JarLocation.of(CompilerMain.class), JarLocation.of(SourceFile.class)),
            CompilerMain.class.getName());

    private static final Diagnostic TOO_MUCH_TIME = Diagnostic.error("",
            "compiling these sources takes too long (COMPILE_RESOURCE); simplify deeply nested types and lambdas");

    private static final Diagnostic TOO_MUCH_MEMORY = Diagnostic.error("",
            "compiling these sources takes too much memory (COMPILE_RESOURCE); simplify large constants and types");

    private final Duration backstop;
    private final AotCaches caches;
    private final CompilerPool pool;
    private Worker worker;
    private LombokCompiler withLombok;
    private volatile Optional<CompilerProcess.Confinement> confinement = Optional.empty();

    /** A compiler with the standard backstop of 60 s of processor time, whose process is started without a cache. */
    public Compiler() {
        this(STANDARD_BACKSTOP);
    }

    /** The same, whose process is started with one of these caches. */
    public Compiler(AotCaches caches) {
        this(STANDARD_BACKSTOP, caches, CompilerPool.closed());
    }

    Compiler(Duration backstop) {
        this(backstop, AotCaches.none(), CompilerPool.closed());
    }

    /**
     * @param backstop how much processor time one submission may take before the process is killed; it is there to
     *     protect the machine, so it should be far beyond what any honest source takes
     */
    Compiler(Duration backstop, AotCaches caches, CompilerPool pool) {
        this.pool = pool;
        this.backstop = backstop;
        this.caches = caches;
    }

    /** Sets how the process for labs with Lombok is started. Without that, this compiler refuses such labs. */
    public Compiler confinedBy(CompilerProcess.Confinement sandbox) {
        confinement = Optional.of(sandbox);
        return this;
    }

    /** Starts the process that compiles this lab's submissions. What goes wrong, compiling will say. */
    public synchronized void getReady(Lab lab) {
        try {
            Optional<Path> lombok = lombokIn(LabTools.of(lab).stream());
            if (lombok.isEmpty()) {
                getReady();
            } else {
                startWithLombok(lombok.get(), true);
            }
        } catch (IOException | InvalidLab e) {
            // The first submission tries again, and reports the problem.
            endProcess();
        }
    }

    /** Builds the start-up caches for a lab's submissions, unless they exist or are postponed. */
    public void buildCaches(Lab lab) {
        cacheUse();
        lombokIn(LabTools.of(lab).stream()).ifPresent(lombok -> LombokCompiler.prepare(lombok, START, caches));
    }

    private static Optional<Path> lombokIn(Stream<Path> jars) {
        return jars.filter(LabTools::isLombok).findFirst();
    }

    private void startWithLombok(Path lombok, boolean usesCache) throws IOException {
        if (withLombok == null) {
            CompilerProcess.Confinement sandbox =
                    confinement.orElseThrow(() -> new IllegalStateException("this compiler has no sandbox for Lombok"));
            withLombok = new LombokCompiler(lombok, START, sandbox, caches, usesCache);
        }
    }

    /**
     * Starts the process now, so that the first submission need not wait for it. What goes wrong, compiling will say.
     */
    public synchronized void getReady() {
        try {
            if (worker == null) {
                worker = idleOrNewWorker();
            }
        } catch (IOException e) {
            // The first submission tries again, and has somebody to tell.
            endProcess();
        }
    }

    private Worker idleOrNewWorker() throws IOException {
        Optional<Worker> idle = pool.take();
        return idle.isPresent() ? idle.get() : new Worker(start(cacheUse().flags()));
    }

    /** How its process is started; makes the cache when there is none, which takes some seconds. */
    public CacheUse cacheUse() {
        return caches.use("javac", START, CompilerTraining::with);
    }

    /**
     * What a submission is compiled against, and what must be in it.
     *
     * @param classPath jars of the lab and the kit
     * @param studentPackage the package that all sources must be in, sub-packages included
     * @param entry fully qualified name of the class that must be there
     * @param solution fully qualified name of the interface that it must implement
     * @param testedClasses for a JUnit lab, the fully qualified names of the classes that the tests need; the three
     *     names above are then empty
     * @param given for a JUnit lab, sources that are added to a submission which lacks their classes
     */
    public record Contract(
            List<Path> classPath, String studentPackage, String entry, String solution, List<String> testedClasses,
            List<SourceFile> given, JUnitSetup setup) {

        /** Copies the lists. */
        public Contract {
            classPath = List.copyOf(classPath);
            testedClasses = List.copyOf(testedClasses);
            given = List.copyOf(given);
        }

        /** The contract of a lab whose tests reach a solution through an entry class. */
        public Contract(List<Path> classPath, String studentPackage, String entry, String solution) {
            this(classPath, studentPackage, entry, solution, List.of(), List.of(), JUnitSetup.DEFAULT);
        }

        /** The contract of a JUnit lab. */
        private static Contract ofJUnit(Lab lab, JUnitSettings settings, Installation installation) {
            TestJar contract = TestJar.read(lab.contractJar());
            List<String> needed =
                    new String(contract.resources().getOrDefault(TestJar.NEEDED, new byte[0]), StandardCharsets.UTF_8).lines().toList();
            List<Path> jars =
                    Stream.concat(Stream.of(lab.librariesJar()).filter(Files::exists), LabTools.of(lab).stream()).toList();
            return new Contract(
                    settings.setup().project().usesTestLibraries()
                            ? new TestLibraries(installation, jars).classPath()
                            : jars.stream().filter(jar -> !LabTools.isJUnit(jar)).toList(),
                    "", "", "",
                    needed.isEmpty() ? settings.classes() : needed, contract.sourceFiles(), settings.setup());
        }

        /** The contract of a built lab of either kind. */
        public static Contract of(Lab lab, Installation installation) {
            LabManifest manifest = lab.manifest();
            return manifest.junit()
                    .map(junit -> ofJUnit(lab, junit, installation))
                    .orElseGet(() -> new Contract(
                            List.of(lab.contractJar(), installation.kitJar()), manifest.studentPackage(),
                            manifest.entry(), manifest.solution()));
        }
    }

    /**
     * Compiles a submission.
     *
     * @return its class files, or why there are none; the same sources give the same answer every time
     * @throws UncheckedIOException if the process cannot be started, or has died twice for no reason that it could
     *     state: our own trouble, not the submission's
     */
    public Compiled compile(SubmittedSources submission, Contract contract) {
        return compile(submission, contract, Map.of());
    }

    /**
     * Compiles a student's own tests, which may be in any package.
     *
     * @param classPath the jars that tests may use
     * @param program the classes that they test
     */
    public Compiled compileTests(SubmittedSources tests, List<Path> classPath, Compiled.Classes program) {
        return compile(tests, new Contract(classPath, "", "", ""), program.bytes());
    }

    /** Compiles a lab's own sources as javac would, without the rules for submissions. */
    public Compiled compileLab(List<SourceFile> files, List<Path> classPath) {
        return compileLab(files, classPath, Map.of(), 0);
    }

    /** The same for the tests of a JUnit lab, which also see these class files, by binary name. */
    public Compiled compileLab(List<SourceFile> files, List<Path> classPath, Map<String, byte[]> compiled, int release) {
        List<String> jars = classPath.stream().map(jar -> jar.toAbsolutePath().toString()).toList();
        return compile(new CompilerProtocol.Order(jars, "", "", "", files, compiled, true, List.of(), release), List.of());
    }

    /** Compiles some files of a program whose other classes are compiled already: these, by binary name. */
    Compiled compile(SubmittedSources submission, Contract contract, Map<String, byte[]> compiled) {
        GivenSources all = GivenSources.addedTo(submission.files(), contract.given(), contract.setup().supplied());
        Function<List<SourceFile>, CompilerProtocol.Order> order = files -> new CompilerProtocol.Order(
                contract.classPath().stream().map(jar -> jar.toAbsolutePath().toString()).toList(),
                contract.studentPackage(),
                contract.entry(),
                contract.solution(),
                files,
                compiled,
                false,
                contract.testedClasses(),
                contract.setup().release());
        Compiled result = compile(order.apply(all.files()), submission.warnings());
        if (result instanceof Compiled.Diagnostics(List<Diagnostic> errors) && !contract.testedClasses().isEmpty()) {
            List<SourceFile> tidy = StrayImports.hide(all.files(), errors, contract.testedClasses());
            if (!tidy.equals(all.files()) && compile(order.apply(tidy), submission.warnings()) instanceof Compiled.Classes made) {
                result = made;
            }
        }
        return switch (result) {
            case Compiled.Classes made -> new Compiled.Classes(made.bytes(), made.sources(),
                    Stream.concat(made.warnings().stream().filter(one -> !all.unchanged().contains(one.file())),
                            all.notes().stream()).toList(),
                    all.unchanged(), all.files());
            case Compiled.Diagnostics(List<Diagnostic> errors) ->
                new Compiled.Diagnostics(Stream.concat(errors.stream(), all.notes().stream()).toList());
        };
    }

    private synchronized Compiled compile(CompilerProtocol.Order order, List<Diagnostic> notes) {
        Optional<Path> lombok = lombokIn(order.classPath().stream().map(Path::of));
        for (boolean isSecondTry = false; ; isSecondTry = true) {
            Worker used = null;
            try {
                // What is tried again is tried without anything that could be to blame.
                if (lombok.isPresent()) {
                    startWithLombok(lombok.get(), !isSecondTry);
                } else if (worker == null) {
                    worker = isSecondTry ? new Worker(start(List.of())) : idleOrNewWorker();
                }
                used = lombok.isPresent() ? withLombok.worker : worker;
                CompilerProtocol.Order sent = lombok.isPresent() ? withLombok.prepared(order, lombok.get()) : order;
                CompilerProtocol.Answer answer = used.compile(sent, backstop).with(notes);
                return switch (answer.end()) {
                    case CLASSES -> classes(answer);
                    case ERRORS -> new Compiled.Diagnostics(answer.diagnostics());
                    case EXHAUSTED -> {
                        endProcess();
                        yield new Compiled.Diagnostics(List.of(TOO_MUCH_MEMORY));
                    }
                };
            } catch (IOException e) {
                boolean wasKilled = used != null && used.wasKilled();
                endProcess();
                if (wasKilled) {
                    return new Compiled.Diagnostics(List.of(TOO_MUCH_TIME));
                }
                if (isSecondTry) {
                    throw new UncheckedIOException("the compiler process crashed twice; check that the machine has free memory", e);
                }
            }
        }
    }

    private static Compiled classes(CompilerProtocol.Answer answer) {
        TreeMap<String, byte[]> bytes = new TreeMap<>();
        TreeMap<String, String> sources = new TreeMap<>();
        for (CompilerProtocol.ClassFile one : answer.classes()) {
            bytes.put(one.name(), one.bytes());
            sources.put(one.name(), one.source());
        }
        return new Compiled.Classes(bytes, sources, answer.diagnostics());
    }

    /** Ends the process, or returns it to this compiler's pool. The next submission gets another. */
    @Override
    public synchronized void close() {
        endLombok();
        if (worker != null) {
            pool.release(worker);
            worker = null;
        }
    }

    private void endLombok() {
        if (withLombok != null) {
            withLombok.close();
            withLombok = null;
        }
    }

    private void endProcess() {
        endLombok();
        if (worker != null) {
            worker.close();
            worker = null;
        }
    }

    private static CompilerProcess start(List<String> moreFlags) throws IOException {
        List<String> command = START.command(moreFlags);
        ProcessBuilder java = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        return new Unconfined(ChildEnvironment.JVM.applyTo(java).start());
    }

    /** A process that runs only javac, which runs no other code. */
    private record Unconfined(Process process) implements CompilerProcess {
        @Override
        public OutputStream orders() {
            return process.getOutputStream();
        }

        @Override
        public InputStream answers() {
            return process.getInputStream();
        }

        @Override
        public Optional<Duration> cpuTime() {
            return process.info().totalCpuDuration();
        }

        @Override
        public boolean isAlive() {
            return process.isAlive();
        }

        @Override
        public void kill() {
            process.destroyForcibly();
        }

        @Override
        public void close() {
            // Tools such as `time` count a process's CPU time only if its parent has waited for it.
            process.destroyForcibly().onExit().join();
        }
    }

    /** The jars of the compiler process. */
    public static List<Path> jars() {
        return START.classPath();
    }

    /** The process, and what is needed to talk to it and to end it. */
    static final class Worker implements AutoCloseable {
        private final CompilerProcess process;
        private final InputStream answers;
        private final AtomicBoolean killed = new AtomicBoolean();

        Worker(CompilerProcess process) {
            this.process = process;
            this.answers = new BufferedInputStream(process.answers());
        }

        CompilerProtocol.Answer compile(CompilerProtocol.Order order, Duration backstop) throws IOException {
            Thread watch = Thread.ofVirtual().start(() -> {
                try {
                    watch(backstop);
                } catch (InterruptedException e) {
                    // The answer has come.
                }
            });
            try {
                CompilerProtocol.write(process.orders(), order);
                return CompilerProtocol.readAnswer(answers);
            } finally {
                watch.interrupt();
            }
        }

        /**
         * What counts against the sources is work: a machine that is busy, or was frozen, is no fault of theirs. A
         * process that neither works nor answers is ended without a word about them.
         */
        private void watch(Duration backstop) throws InterruptedException {
            long begin = System.nanoTime();
            Optional<Duration> before = process.cpuTime();
            while (System.nanoTime() - begin < MOST_WAITING * backstop.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                // Where the system reports no CPU time, the clock has to do. A process that has died is not at fault.
                Duration used = before.isEmpty()
                        ? Duration.ofNanos(System.nanoTime() - begin)
                        : process.cpuTime().orElse(Duration.ZERO).minus(before.get());
                if (process.isAlive() && used.compareTo(backstop) > 0) {
                    killed.set(true);
                    break;
                }
            }
            process.kill();
        }

        boolean wasKilled() {
            return killed.get();
        }

        @Override
        public void close() {
            process.close();
        }
    }
}
