package dev.assay.exam.child.comparison;

import dev.assay.exam.child.ChildMain;
import dev.assay.exam.child.io.StandardDescriptors;
import dev.assay.exam.child.junit.PrivateFolder;
import dev.assay.exam.child.junit.TestRun;
import dev.assay.exam.child.loopback.Loopback;
import dev.assay.exam.efficiency.Measurements;
import dev.assay.exam.protocol.PlainEvent;
import dev.assay.exam.protocol.PlainEvent.Kind;
import dev.assay.exam.protocol.PlainOrder;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * The main class of an import's comparison run. JUnit's launcher runs a project's unchanged classes from the system class
 * path, in a copy of the project. Unlike a build, it also runs disabled tests and has no timeouts, as the lab will.
 */
public final class PlainRun implements TestExecutionListener {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration MAX_IDLE = Duration.ofSeconds(20);

    private final DataOutputStream out;
    private final Loopback loopback;
    private final Set<PlainEvent> filesOfThisTest = new HashSet<>();

    /** A suite of JUnit 4 would run these methods again. */
    private final Set<String> done = new HashSet<>();

    private TestPlan plan;
    private volatile boolean hasMovedOn;

    private PlainRun(FileDescriptor grader, Loopback loopback) {
        this.loopback = loopback;
        out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(grader)));
    }

    /** Serves one {@link PlainOrder}. Takes no arguments. */
    public static void main(String[] arguments) throws Exception {
        new PrivateFolder().requireConfined();
        Path root = Path.of("").toAbsolutePath().getParent();
        PlainOrder order = unpack(root);
        List<Launcher> launchers = ServiceLoader.load(TestEngine.class).stream()
                .map(engine -> TestRun.launcher(engine.get()))
                .toList();
        Set<Thread> ownThreads = Thread.getAllStackTraces().keySet();
        Loopback loopback = Loopback.install(thread -> !ownThreads.contains(thread), () -> true);
        extendClassPath(root);
        order.properties().forEach(System::setProperty);
        StandardDescriptors real = StandardDescriptors.claim();
        PrintStream errors = new PrintStream(new FileOutputStream(real.err()), true, StandardCharsets.UTF_8);
        Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> errors.println(thrown));
        System.setIn(InputStream.nullInputStream());
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        System.setErr(System.out);
        Measurements.use(Measurements.Mode.TRY);
        PlainRun run = new PlainRun(real.out(), loopback);
        FileObserver.start(root, order.solution(), run::sendOnce);
        run.watch(Thread.ofPlatform()
                .name("main")
                .stackSize(ChildMain.STACK_BYTES)
                .uncaughtExceptionHandler((_, thrown) -> errors.println(thrown))
                .start(() -> run.execute(order, launchers)));
        Runtime.getRuntime().halt(0);
    }

    private static PlainOrder unpack(Path root) throws IOException, ClassNotFoundException {
        ZipInputStream zip = new ZipInputStream(System.in);
        zip.getNextEntry();
        PlainOrder order = (PlainOrder) new ObjectInputStream(zip).readObject();
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            Path path = root.resolve(entry.getName());
            Files.createDirectories(entry.isDirectory() ? path : path.getParent());
            if (!entry.isDirectory()) {
                Files.copy(zip, path);
            }
        }
        // The grader cannot listen until it has written the directory at the end of the stream.
        System.in.transferTo(OutputStream.nullOutputStream());
        return order;
    }

    /** The files did not exist when the JVM started, so they are added with the method that agents use. */
    private static void extendClassPath(Path root) throws IOException, ReflectiveOperationException {
        List<Path> places = new ArrayList<>(List.of(root.resolve(PlainOrder.CLASSES)));
        try (Stream<Path> jars = Files.list(Files.createDirectories(root.resolve(PlainOrder.LIBRARIES)))) {
            jars.sorted().forEach(places::add);
        }
        ClassLoader system = ClassLoader.getSystemClassLoader();
        system.setDefaultAssertionStatus(true);
        FileObserver.open(system.getClass().getPackageName());
        Method append = system.getClass().getDeclaredMethod("appendToClassPathForInstrumentation", String.class);
        append.setAccessible(true);
        for (Path place : places) {
            append.invoke(system, place.toString());
            System.setProperty("java.class.path", System.getProperty("java.class.path") + File.pathSeparator + place);
        }
    }

    private void execute(PlainOrder order, List<Launcher> launchers) {
        done.addAll(order.excluded());
        for (String type : order.classes()) {
            send(Kind.CLASS, type);
            Set<String> earlier = Set.copyOf(done);
            PostDiscoveryFilter selection = node ->
                    FilterResult.includedIf(path(node).filter(earlier::contains).isEmpty());
            for (Launcher launcher : launchers) {
                launcher.execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(type))
                                .filters(selection)
                                .configurationParameter("jqwik.database", "")
                                .configurationParameter(
                                        "junit.jupiter.extensions.autodetection.exclude", "dev.assay.exam.*")
                                .configurationParameter("junit.jupiter.conditions.deactivate", "*")
                                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled")
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                                .build(),
                        this);
            }
            // The next class could meet a server that this one has left running, so it gets a new process.
            if (loopback.hasOpenSockets()) {
                break;
            }
        }
        FileObserver.reportLoadedClasses(name -> send(Kind.LOADED, name));
        send(Kind.DONE, "");
    }

    private static Optional<String> path(TestDescriptor node) {
        return path(Stream.iterate(
                        node, Objects::nonNull, inner -> inner.getParent().orElse(null))
                .map(TestIdentifier::from)
                .toList());
    }

    /**
     * Names a method as a manifest does: an inherited nested class follows the class that it runs in, after a slash.
     *
     * @param nodes the method, then the nodes around it
     */
    private static Optional<String> path(List<TestIdentifier> nodes) {
        if (!(nodes.getFirst().getSource().orElse(null) instanceof MethodSource method)) {
            return Optional.empty();
        }
        List<Class<?>> nesting = new ArrayList<>();
        for (TestIdentifier node : nodes) {
            boolean isComplete = !nesting.isEmpty()
                    && (!nesting.getFirst().isMemberClass() || ModifierSupport.isStatic(nesting.getFirst()));
            if (!isComplete
                    && node.getSource().orElse(null) instanceof ClassSource type
                    && !nesting.contains(type.getJavaClass())) {
                nesting.addFirst(type.getJavaClass());
            }
        }
        while (nesting.size() > 1 && nesting.get(1).getEnclosingClass() == nesting.getFirst()) {
            nesting.removeFirst();
        }
        String types = nesting.size() > 1
                ? nesting.stream().map(Class::getName).collect(Collectors.joining("/"))
                : method.getClassName();
        return Optional.of(types + "#" + method.getMethodName());
    }

    /** Returns when the tests have ended, or one of them computes or waits for too long. */
    private void watch(Thread tests) throws InterruptedException {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        Duration cpu = Duration.ZERO;
        Duration idle = Duration.ZERO;
        for (long before = system.getProcessCpuTime(); !tests.join(TICK); ) {
            long usedNanos = system.getProcessCpuTime() - before;
            before += usedNanos;
            // Even on a busy machine, a process that computes gets more than a twentieth of the time.
            idle = hasMovedOn ? Duration.ZERO : usedNanos < TICK.toNanos() / 20 ? idle.plus(TICK) : idle;
            cpu = hasMovedOn ? Duration.ZERO : cpu.plusNanos(usedNanos);
            hasMovedOn = false;
            if (cpu.toSeconds() >= PlainOrder.MAX_CPU_SECONDS) {
                send(Kind.TOO_SLOW, "");
                return;
            }
            if (idle.compareTo(MAX_IDLE) >= 0) {
                send(Kind.IDLE, MAX_IDLE.toSeconds() + " seconds");
                return;
            }
            StandardDescriptors.trim();
            reportSockets();
            send(Kind.WORKING, String.valueOf(usedNanos));
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        if (isMethod(node)) {
            reportSockets();
            loopback.beginTest();
            send(Kind.STARTED, method(node).orElseThrow());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier node, String reason) {
        sendForAll(Kind.SKIPPED, node);
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        method(node).filter(_ -> node.isTest()).ifPresent(method -> send(Kind.CASE, method));
        result.getThrowable()
                .ifPresent(thrown -> send(Kind.THROWN, thrown.getClass().getName()));
        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            sendForAll(result.getStatus() == TestExecutionResult.Status.FAILED ? Kind.FAILED : Kind.SKIPPED, node);
        }
        if (isMethod(node)) {
            reportSockets();
            loopback.beginTest();
            send(Kind.FINISHED, method(node).orElseThrow());
            if (node.getUniqueIdObject().getEngineId().equals(Optional.of("junit-vintage"))) {
                done.add(method(node).orElseThrow());
            }
        }
    }

    private void sendForAll(Kind kind, TestIdentifier node) {
        Stream.concat(Stream.of(node), plan.getDescendants(node).stream())
                .forEach(one -> method(one).ifPresent(method -> send(kind, method)));
    }

    private boolean isMethod(TestIdentifier node) {
        return method(node).isPresent()
                && plan.getParent(node).flatMap(this::method).isEmpty();
    }

    private Optional<String> method(TestIdentifier node) {
        return plan.getParent(node)
                .flatMap(this::method)
                .or(() -> path(Stream.iterate(
                                node,
                                Objects::nonNull,
                                inner -> plan.getParent(inner).orElse(null))
                        .toList()));
    }

    private void reportSockets() {
        if (loopback.wasUsed()) {
            sendOnce(new PlainEvent(Kind.OPENED_SOCKET, ""));
        }
    }

    private synchronized void sendOnce(PlainEvent event) {
        if (filesOfThisTest.add(event)) {
            send(event.kind(), event.subject());
        }
    }

    private synchronized void send(Kind kind, String subject) {
        if (kind == Kind.CLASS || kind == Kind.STARTED || kind == Kind.FINISHED) {
            filesOfThisTest.clear();
            hasMovedOn = true;
        }
        try {
            new PlainEvent(kind, subject).write(out);
        } catch (IOException graderIsGone) {
            Runtime.getRuntime().halt(1);
        }
    }
}
