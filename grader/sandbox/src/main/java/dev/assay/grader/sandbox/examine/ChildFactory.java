package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.ClassTransfer;
import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.bytecode.weave.Library;
import dev.assay.grader.bytecode.weave.OnDemandLibrary;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.PinnedTools;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import dev.assay.grader.sandbox.isolate.WriteConfinement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Where the children of an installation come from. They get the metered library as a jar, or class by class until
 * that jar is built together with the start-up caches.
 */
final class ChildFactory implements ChildProcess.Source {
    private static final String MAIN = "dev.assay.exam.child.ChildMain";
    private static final String PLAY_MAIN = "dev.assay.exam.child.explore.PlayMain";
    private static final String PLAIN_MAIN = "dev.assay.exam.child.comparison.PlainRun";
    private static final String FOLDER_TRIAL_MAIN = "dev.assay.exam.child.junit.FolderTrialMain";
    private static final String FLAGS_PROPERTY = "assay.child.flags";

    /** The start-up cache that contains no lab's classes, and so serves every lab that is not a JUnit lab. */
    private static final String SHARED_CACHE = "child";

    /** The standard runtime's young generation. A smaller one slows down tests that allocate much. */
    private static final int YOUNG_MEGABYTES = 128;

    /** AssertJ's messages quote stack traces, and those of the JVM name fields and variables. A test can read both. */
    private static final List<String> ON_SOLUTION =
            List.of("-Dassay.onSolution=true", "-XX:-StackTraceInThrowable", "-XX:-ShowCodeDetailsInExceptionMessages",
                    "-Dassay.skipCallWatch=true");

    private static final List<String> WITHOUT_JAR =
            List.of("-D" + ClassTransfer.PROPERTY, "--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED");

    private final Installation installation;
    private final AotCaches caches;
    private final List<String> tuning;
    private final Consumer<String> announce;
    private final boolean isSingleUse = Boolean.getBoolean(Examiner.SINGLE_USE_PROPERTY);
    private final SandboxDetection sandbox = SandboxDetection.around(this::files);
    private boolean sharesCache;
    private volatile boolean isCacheUnwritable;
    private final Map<Boolean, Optional<Library>> libraries = new HashMap<>();
    private final Map<Boolean, OnDemandLibrary> onDemand = new ConcurrentHashMap<>();
    private final Map<Path, Path> sharedJars = new ConcurrentHashMap<>();

    /** @param tuning further flags for the JVM, which may change its speed and nothing else */
    ChildFactory(Installation installation, AotCaches caches, List<String> tuning, Consumer<String> announce) {
        this.installation = installation;
        this.caches = caches;
        this.tuning = tuning;
        this.announce = announce;
    }

    /** From now on all labs use one start-up cache, which saves less than a lab's own but survives changes to it. */
    ChildFactory sharingCache() {
        sharesCache = true;
        return this;
    }

    @Override
    public ChildProcess start(Lab lab, boolean isPlain) throws IOException {
        if (!lab.manifest().has(Capability.PRIVATE_FOLDER)) {
            return startMetered(lab, isPlain, List.of());
        }
        CacheUse cache = cacheUse(lab, isPlain);
        return JvmChildProcess.startWriting(sandbox, confinement(), standard(lab), cache, separateLibraries(lab));
    }

    /** The jar that the standard runtime loads apart from its class path. */
    private static Optional<Path> separateLibraries(Lab lab) {
        return Optional.of(lab.librariesJar().toAbsolutePath()).filter(Files::exists);
    }

    @Override
    public ChildProcess startOnSolution(Lab lab, boolean isPlain) throws IOException {
        return startMetered(lab, isPlain, ON_SOLUTION);
    }

    @Override
    public Optional<Launch> launch(Lab lab) throws IOException {
        boolean isStandard = lab.manifest().has(Capability.PRIVATE_FOLDER);
        if (isStandard && reliesOnPermissions()) {
            return Optional.empty();
        }
        Optional<Path> cache = cacheUse(lab).file().filter(Files::isReadable);
        JvmStart start = isStandard ? standard(lab) : metered(lab, library(hasThreads(lab), false), List.of());
        List<Path> readable = new ArrayList<>(start.classPath());
        cache.ifPresent(readable::add);
        separateLibraries(lab).filter(_ -> isStandard).ifPresent(readable::add);
        return Optional.of(Launch.of(start.command(List.of()), readable, sandboxStatus().layersOn()));
    }

    @Override
    public ChildProcess.Source sharingProbes(TestProcessPool pool) {
        sandbox.shareProbes(pool);
        return this;
    }

    private ChildProcess startMetered(Lab lab, boolean isPlain, List<String> more) throws IOException {
        CacheUse cache = cacheUse(lab, isPlain);
        Optional<Library> jar = library(hasThreads(lab), isPlain);
        JvmChildProcess child = JvmChildProcess.start(sandbox, metered(lab, jar, more), cache);
        return jar.isPresent() ? child : child.serving(onDemand.computeIfAbsent(
                hasThreads(lab), threads -> new OnDemandLibrary(installation.simulatorJar(), threads)));
    }

    private JvmStart metered(Lab lab, Optional<Library> jar, List<String> more) {
        JvmStart usual = start(lab, jar);
        List<String> flags = Stream.of(usual.flags(), more, jar.isPresent() ? List.<String>of() : WITHOUT_JAR)
                .flatMap(List::stream).toList();
        return new JvmStart(flags, usual.classPath(), MAIN);
    }

    private static boolean hasThreads(Lab lab) {
        return lab.manifest().has(Capability.SIMULATED_THREADS);
    }

    /** Extends the command line of the deterministic runtime, so that both use the same start-up cache. */
    private JvmStart standard(Lab lab) throws IOException {
        JvmStart usual = start(lab);
        List<String> flags = standardFlags(usual.flags(), TestLibraries.neededBy(lab, installation),
                lab.manifest().setup().project().heapMegabytes());
        lab.manifest().setup().project().stackMegabytes().ifPresent(megabytes -> {
            flags.replaceAll(flag -> flag.startsWith("-Xss") ? "-Xss" + megabytes + "m" : flag);
            flags.add("-Dassay.stackMegabytes=" + megabytes);
        });
        flags.addAll(NativeAccess.denials(lab));
        if (lab.manifest().setup().usesDatabase()) {
            flags.add("-D%s=%b".formatted(EmbeddedDatabase.ROUTINES_PROPERTY, lab.manifest().setup().allowsRoutines()));
        }
        flags.addAll(lab.manifest().setup().project().computesLong() ? JvmStart.LONG_RUN : List.of());
        return new JvmStart(flags, usual.classPath(), MAIN);
    }

    /** Has the class path and the module options of a JUnit lab's test process, so that it can use its start-up cache. */
    @Override
    public ChildProcess startPlainRun(boolean usesMockito, int heapMegabytes, List<Path> junit) throws IOException {
        CacheUse cache = cacheUse(false, existing -> junitCache(false, junit, existing));
        JvmStart usual = junitStart(false, junit, library(false, false));
        List<String> flags = standardFlags(usual.flags(), usesMockito ? installation.testLibraries() : List.of(), heapMegabytes);
        // Most projects finish within seconds. A test that computes for longer still reaches the optimizing compiler.
        flags.addAll(JvmStart.LONG_RUN);
        flags.addAll(JvmStart.LATE_JIT);
        Path agent = installation.childJars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("assay-exam")).findFirst().orElseThrow();
        flags.add("-javaagent:" + agent.toAbsolutePath());
        return JvmChildProcess.startWriting(sandbox, Optional.of(confinement().orElseThrow()),
                new JvmStart(flags, usual.classPath(), PLAIN_MAIN), cache, Optional.empty());
    }

    private static List<String> standardFlags(List<String> usual, List<Path> testLibraries, int heapMegabytes) {
        List<String> flags = new ArrayList<>(usual);
        flags.removeIf(flag -> flag.matches("-XX:hashCode=.*|-Xss.*|-Xmn.*|-Djdk.trackAllThreads=.*"));
        flags.replaceAll(flag -> flag.startsWith("-Xmx") ? "-Xmx" + heapMegabytes + "m" : flag);
        // The serial collector does not grow its young generation, so any room that it reserves for that is lost.
        flags.add("-Xmn" + Math.min(YOUNG_MEGABYTES, heapMegabytes / 3) + "m");
        flags.add("-Xms" + Math.min(3 * YOUNG_MEGABYTES, heapMegabytes * 3 / 4) + "m");
        flags.addAll(List.of("-Dassay.runtime=standard", "-Djava.awt.headless=true", "-Dstdout.encoding=UTF-8", "-Xss2m",
                "-XX:+ExitOnOutOfMemoryError", "-XX:ActiveProcessorCount=4", "-XX:MaxJavaStackTraceDepth=256",
                "-XX:MaxMetaspaceSize=512m", "-XX:MaxDirectMemorySize=256m"));
        testLibraries.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("mockito-core-"))
                .forEach(jar -> flags.add("-javaagent:" + jar.toAbsolutePath()));
        return flags;
    }

    @Override
    public boolean confinesWriting() {
        return confinement().isPresent();
    }

    @Override
    public boolean reliesOnPermissions() {
        return confinement().equals(Optional.of(WriteConfinement.SEPARATE_USER));
    }

    /** The strongest confinement of the standard runtime that works here and that the instructor accepts. */
    private Optional<WriteConfinement> confinement() {
        return Stream.of(WriteConfinement.values())
                .filter(one -> (isSingleUse || one == WriteConfinement.LANDLOCK) && sandbox.missingFor(one).isEmpty())
                .findFirst();
    }

    @Override
    public Optional<String> whyNotFullyConfined() {
        return sandbox.missingFor(WriteConfinement.LANDLOCK).stream()
                .reduce((first, second) -> first + " and " + second)
                .map("The standard runtime needs Linux with Landlock and seccomp, but this machine lacks %s."::formatted);
    }

    @Override
    public Optional<String> whyUnconfined() {
        if (confinesWriting()) {
            return Optional.empty();
        }
        String cause = whyNotFullyConfined().orElseThrow();
        List<String> missing = sandbox.missingFor(WriteConfinement.SEPARATE_USER);
        if (missing.isEmpty()) {
            return Optional.of(cause + " If this is a container that grades one submission and is then discarded, the"
                    + " instructor can pass --single-use-container to `assay grade` or `assay publish gradescope`.");
        }
        return Optional.of(isSingleUse
                ? "%s For --single-use-container, it lacks %s.".formatted(cause, String.join(" and ", missing))
                : cause);
    }

    @Override
    public Optional<String> tryPrivateFolder() {
        JvmStart trial = new JvmStart(JvmChildProcess.FLAGS, installation.childJars(), FOLDER_TRIAL_MAIN);
        try (JvmChildProcess child = JvmChildProcess.startWriting(sandbox, confinement(), trial, CacheUse.none("trial"), Optional.empty())) {
            return child.succeedsWithin(Duration.ofMinutes(1))
                    ? Optional.empty()
                    : Optional.of("the test process %s: %s".formatted(child.fate(), child.errors().lines().findFirst().orElse("no message")));
        } catch (IOException e) {
            return Optional.of("the test process cannot be started: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the trial was interrupted");
        }
    }

    private CacheUse cacheUse(Lab lab, boolean isPlain) {
        return isPlain ? CacheUse.none("second attempt") : cacheUse(lab);
    }

    @Override
    public CacheUse cacheUse(Lab lab) {
        return cacheUse(hasThreads(lab), existing -> lab.manifest().has(Capability.LINKED_TESTS)
                ? junitCache(hasThreads(lab), LabTools.junitOf(lab), existing)
                : labCache(lab, existing));
    }

    private interface CacheLookup {
        /** @param existing the caches that a training run may use */
        CacheUse with(AotCaches existing) throws IOException;
    }

    private CacheUse cacheUse(boolean hasThreads, CacheLookup lookup) {
        if (!moreFlags().isEmpty()) {
            return CacheUse.none("-D%s is set".formatted(FLAGS_PROPERTY));
        }
        try {
            return library(hasThreads, caches.buildsMissing() && !isCacheUnwritable).isEmpty()
                    ? caches.postponed()
                    : lookup.with(AotCaches.postponedIn(installation.cache(), announce));
        } catch (IOException e) {
            isCacheUnwritable = true;
            return CacheUse.none(e.toString());
        }
    }

    /** All JUnit labs on one version of JUnit share a cache. Student projects share a folder of caches, but not their libraries. */
    private CacheUse junitCache(boolean hasThreads, List<Path> junit, AotCaches existing) throws IOException {
        String name = "%s%s-%08x".formatted(
                hasThreads ? "threads" : "junit", junit.isEmpty() ? "" : "6", installation.home().toString().hashCode());
        return caches.use(name, junitStart(hasThreads, junit, library(hasThreads, false)),
                new JUnitTraining(installation, hasThreads, junit, existing));
    }

    private CacheUse labCache(Lab lab, AotCaches existing) throws IOException {
        // CI builds a pack in every run, and may upload the caches, which must then hold no hidden tests.
        if (sharesCache || (System.getenv("CI") != null && installation.packOf(lab.manifest().id()).isPresent())) {
            return caches.use(SHARED_CACHE, sharedStart(lab), new WarmUpTraining());
        }
        CacheUse own = caches.use("child-" + lab.manifest().id(), start(lab), new ChildTraining(installation, lab, existing));
        return own.file().isPresent() ? own : caches.existing(SHARED_CACHE, sharedStart(lab)).orElse(own);
    }

    /** The start without the lab's jars. A JVM accepts a cache that was made for the beginning of its class path. */
    private JvmStart sharedStart(Lab lab) throws IOException {
        JvmStart whole = start(lab);
        return new JvmStart(whole.flags(), whole.classPath().subList(0, installation.childJars().size() + 1), MAIN);
    }

    /** A child that plays. The hidden tests are neither on its class path nor among the files that it may read. */
    ChildProcess startForPlays(Lab lab) throws IOException {
        JvmStart usual = start(lab, library(hasThreads(lab), true));
        List<Path> classPath = usual.classPath().stream().filter(jar -> !jar.equals(lab.hiddenJar())).toList();
        CacheUse cache = caches.existing(SHARED_CACHE, sharedStart(lab)).orElse(CacheUse.none("not built yet"));
        return JvmChildProcess.start(sandbox, new JvmStart(usual.flags(), classPath, PLAY_MAIN), cache);
    }

    private JvmStart start(Lab lab) throws IOException {
        return start(lab, library(hasThreads(lab), false));
    }

    private JvmStart start(Lab lab, Optional<Library> copies) {
        if (lab.manifest().has(Capability.LINKED_TESTS)) {
            return junitStart(hasThreads(lab), LabTools.junitOf(lab), copies);
        }
        return start(copies, Stream.of(lab.contractJar(), lab.publicJar(), lab.hiddenJar()).filter(Files::exists).toList(), List.of());
    }

    /** A JUnit lab's tests come with the order, so the lab's jars need not be readable. */
    private JvmStart junitStart(boolean hasThreads, List<Path> junit, Optional<Library> copies) {
        // JUnit 4 runs a test with a Timeout rule on a thread of its own, which needs a deep stack too.
        List<String> flags = new ArrayList<>(List.of("-Xss64m", "-Dassay.depth=25000"));
        // An agent adds this module, and the JVM refuses a start-up cache that was built without it.
        flags.add("--add-modules=java.instrument");
        if (!hasThreads) {
            // Not for tests that run many schedules: they keep the process busy long enough for compiling to pay.
            flags.addAll(JvmStart.LATE_JIT);
        }
        if (!System.lineSeparator().equals("\n")) {
            flags.add("-Dline.separator=\n");
        }
        JvmStart usual = start(copies, installation.testLibraries(), flags);
        List<Path> classPath = new ArrayList<>(LabTools.notReplaced(usual.classPath(), junit));
        junit.forEach(jar -> classPath.add(sharedJars.computeIfAbsent(jar, this::shared)));
        return new JvmStart(usual.flags(), classPath, MAIN);
    }

    /** The checked copy of a lab's tool, or the checked jar itself if no copy can be written. */
    private Path shared(Path jar) {
        try {
            return PinnedTools.shared(jar, installation.cache(), Files::copy);
        } catch (IOException unwritable) {
            isCacheUnwritable = true;
            try {
                PinnedTools.require(jar);
            } catch (IOException e) {
                throw new UncheckedIOException(jar + " cannot be read; rebuild the lab", e);
            }
            return jar;
        }
    }

    private JvmStart start(Optional<Library> copies, List<Path> moreJars, List<String> ownFlags) {
        List<Path> classPath = new ArrayList<>(installation.childJars());
        copies.map(Library::jar).ifPresent(classPath::add);
        classPath.addAll(moreJars);
        List<String> flags = new ArrayList<>(JvmChildProcess.FLAGS);
        flags.addAll(ownFlags);
        flags.addAll(copies.map(Library::flags).orElseGet(OnDemandLibrary::flags));
        flags.addAll(tuning);
        flags.addAll(moreFlags());
        return new JvmStart(flags, classPath, MAIN);
    }

    private static List<String> moreFlags() {
        String more = System.getProperty(FLAGS_PROPERTY, "").strip();
        return more.isEmpty() ? List.of() : List.of(more.split("\\s+"));
    }

    @Override
    public SandboxStatus sandboxStatus() {
        return sandbox.sandboxStatus();
    }

    @Override
    public ToolSandbox tools() {
        return new ToolSandbox(sandbox);
    }

    /** All that children of this installation may be given, whatever their lab. */
    private List<Path> files() {
        List<Path> files = new ArrayList<>(installation.childJars());
        files.addAll(installation.testLibraries());
        try {
            files.addAll(libraryPlace());
            for (Path labs : installation.allLabs()) {
                if (Files.isDirectory(labs)) {
                    try (Stream<Path> all = Files.walk(labs, 2)) {
                        // In a single-use container, the test process must be unable to read the lab's other jars.
                        all.filter(file -> isSingleUse
                                        ? file.endsWith(Lab.LIBRARIES) || file.endsWith(Lab.CHECKSTYLE)
                                        : file.toString().endsWith(".jar") && !file.endsWith(Lab.VERSIONS))
                                .forEach(files::add);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the files for the test process cannot be found", e);
        }
        return files;
    }

    /** The library's jar, or else its folder: a jar that is written later is as accessible as that. */
    private List<Path> libraryPlace() {
        try {
            Optional<Library> copies = library(false, caches.buildsMissing());
            return List.of(copies.isPresent() ? copies.get().jar() : Files.createDirectories(installation.cache()));
        } catch (IOException e) {
            isCacheUnwritable = true;
            announce.accept("continuing without caches, because %s cannot be written: %s".formatted(installation.cache(), e));
            return List.of();
        }
    }

    /** The jar of the metered library; empty if it does not exist and is not required. */
    private synchronized Optional<Library> library(boolean hasThreads, boolean isRequired) throws IOException {
        if (!libraries.containsKey(hasThreads) || (isRequired && libraries.get(hasThreads).isEmpty())) {
            libraries.put(hasThreads, isRequired
                    ? Optional.of(Library.in(installation.cache(), installation.simulatorJar(), hasThreads, announce))
                    : Library.find(installation.cache(), installation.simulatorJar(), hasThreads, announce));
        }
        return libraries.get(hasThreads);
    }
}
