package dev.assay.exam.child.junit;

import dev.assay.exam.child.io.TestOutputs;
import dev.assay.exam.child.verdict.BudgetReport;
import dev.assay.exam.child.verdict.TestResult;
import dev.assay.exam.efficiency.Measurements;
import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.exam.protocol.DeclaredStatements;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.FuelBudget;
import dev.assay.exam.timeouts.JupiterTimeouts;
import dev.assay.exam.timeouts.TimeLimits;
import dev.assay.simulator.Mix;
import dev.assay.simulator.fuel.Chance;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.HeapLimit;
import dev.assay.simulator.fuel.junit.CoverageProbes;
import dev.assay.simulator.fuel.junit.RunningTest;
import dev.assay.simulator.text.PrintLog;
import dev.assay.simulator.threads.TestFiber;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Runs the tests of a JUnit lab, one at a time, each with fresh classes, a fresh console and a fresh clock. */
public final class JUnitTests {
    /** Only the labs that need this engine have it on the class path. */
    private static final String VINTAGE = "org.junit.vintage.engine.VintageTestEngine";

    private static final String JUPITER = "org.junit.jupiter.engine.JupiterTestEngine";
    private static final String JQWIK = "net.jqwik.engine.JqwikTestEngine";

    /** In the standard runtime, the counters only record that a trap was reached. */
    private static final long UNMETERED = Long.MAX_VALUE / 4;

    /** A test may allocate this many bytes for each instruction of its budget. */
    private static final int BYTES_PER_INSTRUCTION = 16;

    /** Filling the heap takes seconds. After this many tests have done so, the others get {@link #minBytes}. */
    private static final int MAX_FULL_HEAPS = 3;

    /** What a project may set in {@code junit-platform.properties} besides timeouts. Other settings could start threads. */
    private static final List<String> PROJECT_SETTINGS =
            List.of("junit.jupiter.testinstance.lifecycle.default", "junit.jupiter.testmethod.order.default");

    private final ExaminationOrder order;
    private final TrimmedTestClasses classes;
    private final DeclaredStatements statements;
    private final FuelBudget shared;
    private final boolean namesTimeoutAnnotation;
    private final Optional<PrivateFolder> folder;
    private final HiddenGuard guard;
    private final GuardCalls guardCalls;
    private final Map<String, Launcher> launchers = new HashMap<>();

    /** What long timeouts may still add to the budgets, half of it to the next test. This bounds a grading's time. */
    private long extraFuel = 60_000_000_000L;

    private int fullHeaps;
    private Optional<LibraryLoader> libraries;

    /** That of the latest run, or null if only its budget limited memory. */
    private HeapLimit heapLimit;

    /** Those of the running test, or of the last one. */
    private JUnitVerdicts verdicts;

    private volatile Optional<JUnitListener> running = Optional.empty();

    /** The folder is present in the standard runtime. */
    public JUnitTests(ExaminationOrder order, Optional<PrivateFolder> folder) {
        this.folder = folder;
        this.order = order;
        // Without a folder, a resource's URL has its path after a slash.
        this.guard = new HiddenGuard(
                order.submission(),
                path -> folder.map(root -> root.place(path).toString()).orElse("/" + path));
        this.guardCalls = new GuardCalls(guard);
        this.libraries = LibraryLoader.first(guardCalls);
        this.classes = new TrimmedTestClasses(order.submission());
        this.statements = DeclaredStatements.in(order.submission());
        this.shared = new FuelBudget(order.fuelPerTest());
        this.namesTimeoutAnnotation =
                order.tests().stream().anyMatch(test -> test.threads().isPresent())
                        && order.submission().values().stream()
                                .anyMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1)
                                        .contains("jupiter/api/Timeout;"));
    }

    public Finished run(ExaminationOrder.Test test) {
        long fuel = budget(test);
        long maxBytes = RunningTest.IS_ON_SOLUTION ? minBytes(test) : Math.max(minBytes(test), bytesFor(fuel));
        long bytes = fullHeaps >= MAX_FULL_HEAPS ? minBytes(test) : maxBytes;
        PassingCases cases = new PassingCases();
        long seed = order.submission().containsKey(ExaminationOrder.SEED_PER_TEST)
                ? Mix.of(order.rootSeedOf(test), test.id())
                : order.rootSeedOf(test);
        Supplier<Finished> once = () -> run(test, fuel, bytes, seed, () -> loader(test), () -> {}, cases);
        Finished finished = once.get();
        boolean keptTooMuch = heapLimit != null && heapLimit.wasExceeded();
        boolean filledHeap = (isOutOfMemory(finished) && finished.line() == 0)
                || (keptTooMuch && finished.status() == Finished.Status.SPENT);
        // Only this test could pass on another machine. One that filled the heap or failed otherwise fails everywhere.
        boolean isNearLimit = keptTooMuch && finished.status() == Finished.Status.PASSED;
        if ((filledHeap || isNearLimit) && bytes > minBytes(test)) {
            // Unlike the heap, a smaller budget runs out at a reproducible line, which the student can be told.
            fullHeaps++;
            PrintLog.beginTest();
            finished = run(test, fuel, seed, () -> loader(test), () -> {});
        }
        if (isNearLimit && isOutOfMemory(finished)) {
            finished = finished.withRule(Finished.HEAP);
        }
        charge(finished, fuel);
        Finished result = ConsoleRun.described(finished);
        return order.submission().containsKey(ExaminationOrder.MEASURES_COVERAGE)
                ? cases.addedTo(result, fuel, () -> resetFolder(test) ? once.get() : result)
                : result;
    }

    /** Whether the test that has just run threw a timeout. */
    boolean threwTimeout() {
        return verdicts.hasSeenTimeout();
    }

    /** The listener of the running test. Any thread may ask. */
    Optional<JUnitListener> running() {
        return running;
    }

    /** Returns false if the test has left files or databases that cannot be deleted. The next test's reset reports that. */
    private boolean resetFolder(ExaminationOrder.Test test) {
        if (!Databases.closeAll()) {
            return false;
        }
        try {
            if (folder.isPresent()) {
                folder.get().reset(order.submission(), test.isHidden());
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static boolean isOutOfMemory(Finished finished) {
        return finished.status() == Finished.Status.SPENT && finished.rule().equals(Exhausted.Kind.MEMORY.name());
    }

    /** What a test may allocate whatever earlier tests have done. */
    private long minBytes(ExaminationOrder.Test test) {
        // Suspended threads keep their memory until the run is explained, so they must not be able to fill the heap.
        long ownBytes = test.threads().isPresent() ? 0 : bytesFor(test.minFuel());
        return folder.isPresent() ? UNMETERED : Math.max(Fuel.DEFAULT_BYTES, ownBytes);
    }

    private long orderBytes() {
        return order.submission().values().stream()
                .mapToLong(entry -> entry.length)
                .sum();
    }

    private static long bytesFor(long fuel) {
        return BYTES_PER_INSTRUCTION * Math.min(fuel, UNMETERED / BYTES_PER_INSTRUCTION);
    }

    /** The instructions that the next test may spend. */
    long budget(ExaminationOrder.Test test) {
        if (RunningTest.IS_ON_SOLUTION) {
            // Whether a student's test is valid must not depend on what the tests before it have spent.
            return order.fuelPerTest();
        }
        return folder.isPresent() ? UNMETERED : Math.max(shared.next(), test.minFuel());
    }

    /** Takes a test's instructions from the budget that all tests share. */
    void charge(Finished finished, long budget) {
        // Where the heap runs out is not exactly reproducible, and must not change the budgets of later tests.
        boolean isSpent = finished.status() == Finished.Status.SPENT && finished.line() == 0;
        shared.spent(isSpent ? budget : Math.min(budget, finished.fuelSpent()));
        extraFuel -= isSpent ? 0 : Math.clamp(finished.fuelSpent() - budget, 0, extraFuel);
    }

    DeclaredStatements statements() {
        return statements;
    }

    JUnitLoader loader(ExaminationOrder.Test test) {
        ClassLoader parent = libraries.isPresent() ? libraries.get() : JUnitTests.class.getClassLoader();
        return new JUnitLoader(classes.entriesFor(test), test.isOwn(), folder, guardCalls, probeCalls(test), parent);
    }

    private Optional<ProbeCalls> probeCalls(ExaminationOrder.Test test) {
        return AnswerProbe.in(order.submission(), test.id()).map(probe -> new ProbeCalls(probe, order.submission()));
    }

    /** Whether the next test would meet two copies of the libraries. */
    boolean hasStaleLibraries() {
        return libraries.filter(LibraryLoader::hasLivePredecessor).isPresent();
    }

    /** Runs a test's whole lifecycle once, and calls {@code onDecided} as soon as its result is certain. */
    public Finished run(
            ExaminationOrder.Test test, long fuel, long seed, Supplier<JUnitLoader> loader, Runnable onDecided) {
        return run(test, fuel, minBytes(test), seed, loader, onDecided, new PassingCases());
    }

    private Finished run(
            ExaminationOrder.Test test,
            long fuel,
            long bytes,
            long seed,
            Supplier<JUnitLoader> loader,
            Runnable onDecided,
            PassingCases cases) {
        heapLimit = null;
        ConsoleRun.begin(test, order.submission().keySet());
        verdicts = new JUnitVerdicts(bytes, order.submission().keySet(), statements);
        JUnitListener listener = new JUnitListener(test, verdicts, cases, extraFuel / 2, () -> {
            Fuel.refill(fuel, bytes);
            if (bytes > minBytes(test)) {
                heapLimit = new HeapLimit(minBytes(test), Fuel.DEFAULT_BYTES + orderBytes());
                Fuel.limitHeap(heapLimit);
            }
            Chance.restart(seed);
        });
        listener.onDecided = onDecided;
        running = Optional.of(listener);
        // The other tests of its class may be hidden, so the listener lets only this test's method print.
        PrintLog.setPaused(test.runsWithClass());
        PrintStream out = System.out;
        PrintStream err = System.err;

        Properties properties = (Properties) System.getProperties().clone();
        try {
            if (test.threads().isPresent()) {
                TestFiber.run(() -> launch(test, listener, loader.get()));
            } else {
                launch(test, listener, loader.get());
            }
        } catch (Throwable thrown) {
            if (thrown instanceof OutOfMemoryError) {
                releaseClasses();
            }
            listener.failed(thrown, "");
        } finally {
            running = Optional.empty();
            releaseClasses();
            System.setIn(InputStream.nullInputStream());
            System.setOut(out);
            System.setErr(err);
            System.setProperties(properties);
            Thread.setDefaultUncaughtExceptionHandler(null);
            Locale.setDefault(Locale.US); // as the test process was started
            TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        }
        OptionalInt timeoutPercent = TimeLimits.takeUsedPercent();
        List<String> probed = probeCalls(test).map(_ -> RunningProbe.end()).orElse(List.of());
        // A test with threads gets a part of its budget for each schedule, and a timeout can end a test earlier.
        boolean usedWholeBudget = test.threads().isEmpty() && listener.fuelSpent() >= fuel;
        return listener.verdict()
                .map(one -> usedWholeBudget ? BudgetReport.explain(one, fuel, order.fuelPerTest()) : one)
                .map(one -> TestResult.failed(test.id(), one, listener.fuelSpent()))
                .orElseGet(() -> Finished.passed(test.id(), 1, listener.fuelSpent())
                        .observing(seen -> seen.passing(listener.passedCases()).covering(CoverageProbes.reached())))
                .observing(seen -> seen.usingOfTimeout(timeoutPercent).measuring(listener.measurement()))
                .observing(seen -> seen.probing(probed))
                .printing(TestOutputs.current());
    }

    /** Lets the collector free what the test's static fields hold, which may be the whole heap. */
    private void releaseClasses() {
        libraries = libraries.map(LibraryLoader::endTest);
        DefaultLoaders.set(JUnitTests.class.getClassLoader());
        RunningTest.end();
        HiddenGuard.end();
        Measurements.use(Measurements.Mode.SKIP);
    }

    private void launch(ExaminationOrder.Test test, JUnitListener listener, JUnitLoader loader)
            throws ReflectiveOperationException, IOException {
        DefaultLoaders.set(loader);
        libraries.ifPresent(shared -> shared.beginTest(loader));
        listener.refill();
        RunningTest.begin(loader, order.submission().keySet());
        guard.begin(test);
        probeCalls(test).ifPresent(RunningProbe::begin);
        boolean isReference = order.submission().containsKey(ExaminationOrder.IS_REFERENCE);
        Measurements.use(isReference ? Measurements.Mode.VALIDATE : Measurements.Mode.GRADE);
        loader.prepareTest();
        if (Databases.ARE_USED && libraries.isPresent()) {
            // The JVM warns of a driver's native code, and names an option that students cannot set.
            TestOutputs.setPaused(true);
            try {
                Databases.load(libraries.get());
            } finally {
                TestOutputs.setPaused(test.runsWithClass());
            }
        }
        String[] typesAndName = test.method().split("#", 2);
        List<Class<?>> types = new ArrayList<>();
        for (String name : typesAndName[0].split("/", -1)) {
            byte[] reason = order.submission().get(ExaminationOrder.UNUSABLE_CLASS + name);
            if (reason != null) {
                throw RunningTest.stop(new String(reason, StandardCharsets.UTF_8));
            }
            types.add(Class.forName(name, false, loader));
        }
        while (types.getFirst().isMemberClass()
                && !Modifier.isStatic(types.getFirst().getModifiers())) {
            types.addFirst(types.getFirst().getEnclosingClass());
        }
        Class<?> type = types.removeLast();
        List<Method> methods = ReflectionSupport.findMethods(
                type,
                method -> isSelected(method, typesAndName[1]) && AnnotationSupport.isAnnotated(method, Testable.class),
                HierarchyTraversalMode.TOP_DOWN);
        boolean isProperty = methods.stream()
                .flatMap(method -> Stream.of(method.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getName().startsWith("net.jqwik."));
        if (isProperty && folder.isEmpty()) {
            throw RunningTest.unsupported("The test uses jqwik, which needs the standard runtime.");
        }
        launcher(isProperty ? JQWIK : methods.isEmpty() ? VINTAGE : JUPITER)
                .execute(
                        request(
                                test,
                                listener.cases.among(selectors(
                                        test, isProperty ? List.of() : types, type, methods, typesAndName[1]))),
                        listener);
    }

    /** A name selects all overloads, unless parameters follow it. They have no package, which metering can change. */
    private static boolean isSelected(Method method, String selector) {
        if (!selector.startsWith(method.getName() + "(")) {
            return selector.equals(method.getName());
        }
        return selector.equals(Stream.of(method.getParameterTypes())
                .map(type -> type.getTypeName().substring(type.getTypeName().lastIndexOf('.') + 1))
                .collect(Collectors.joining(",", method.getName() + "(", ")")));
    }

    private LauncherDiscoveryRequest request(ExaminationOrder.Test test, List<? extends DiscoverySelector> selectors)
            throws IOException {
        Map<String, String> settings = projectSettings(order);
        boolean isTimed = (test.timeoutFactor() > 0 || (test.threads().isPresent() && namesTimeoutAnnotation))
                && !settings.getOrDefault(JupiterTimeouts.SETTINGS + "mode", "")
                        .strip()
                        .equalsIgnoreCase("disabled");
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .configurationParameter("jqwik.database", "")
                .configurationParameter("jqwik.reporting.onlyfailures", "true")
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(settings)
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", String.valueOf(isTimed))
                // Neither @Disabled nor the machine decides which tests count, and JupiterTimeouts applies timeouts.
                .configurationParameter("junit.jupiter.conditions.deactivate", "*")
                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled")
                .configurationParameter("junit.jupiter.execution.order.random.seed", "0")
                .configurationParameter("junit.platform.stacktrace.pruning.enabled", "false")
                // JUnit 6 would print with every test of JUnit 4 that its engine is deprecated.
                .configurationParameter("junit.vintage.discovery.issue.reporting.enabled", "false")
                .build();
    }

    private static Map<String, String> projectSettings(ExaminationOrder order) throws IOException {
        Properties settings = new Properties();
        settings.load(new ByteArrayInputStream(order.submission()
                .getOrDefault(
                        ExaminationOrder.RESOURCE + "junit-platform.properties",
                        order.submission()
                                .getOrDefault(
                                        ExaminationOrder.HIDDEN_RESOURCE + "junit-platform.properties", new byte[0]))));
        return settings.stringPropertyNames().stream()
                .filter(key -> PROJECT_SETTINGS.contains(key) || key.startsWith(JupiterTimeouts.SETTINGS))
                .collect(Collectors.toMap(key -> key, settings::getProperty));
    }

    /** Methods of JUnit 4 and 3 are not {@link Testable}, so for them {@code methods} is empty. */
    private static List<? extends DiscoverySelector> selectors(
            ExaminationOrder.Test test, List<Class<?>> enclosing, Class<?> type, List<Method> methods, String name) {
        if (test.runsWithClass()) {
            return List.of(DiscoverySelectors.selectClass(enclosing.isEmpty() ? type : enclosing.getFirst()));
        }
        if (methods.isEmpty()) {
            return List.of(DiscoverySelectors.selectMethod(type, name.replace("()", "")));
        }
        return methods.stream()
                .map(method -> enclosing.isEmpty()
                        ? DiscoverySelectors.selectMethod(type, method)
                        : DiscoverySelectors.selectNestedMethod(enclosing, type, method))
                .toList();
    }

    private Launcher launcher(String engine) throws ReflectiveOperationException {
        if (!launchers.containsKey(engine)) {
            launchers.put(
                    engine,
                    TestRun.launcher(Class.forName(engine)
                            .asSubclass(TestEngine.class)
                            .getConstructor()
                            .newInstance()));
        }
        return launchers.get(engine);
    }
}
