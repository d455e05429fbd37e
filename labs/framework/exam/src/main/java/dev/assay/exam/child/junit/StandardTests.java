package dev.assay.exam.child.junit;

import dev.assay.exam.child.io.Channel;
import dev.assay.exam.child.io.StandardDescriptors;
import dev.assay.exam.child.io.TestOutputs;
import dev.assay.exam.child.loopback.Loopback;
import dev.assay.exam.child.loopback.NetworkDefaults;
import dev.assay.exam.child.verdict.ReachedStubs;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Leftover;
import dev.assay.exam.protocol.Skipped;
import dev.assay.exam.protocol.Started;
import dev.assay.exam.timeouts.TimeLimits;
import dev.assay.simulator.text.PrintLog;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;

/**
 * Runs tests in the standard runtime for as long as this process is clean. The grader gives the remaining tests to a
 * new process.
 */
public final class StandardTests {
    private static final Duration GRACE = Duration.ofMillis(50);

    /** A test that leaves fewer file descriptors than this could make the next one fail. */
    private static final int SPARE_DESCRIPTORS = 64;

    private final Channel channel;
    private final PrivateFolder folder = new PrivateFolder();

    /** The threads that existed before the first test, and Assay's later ones. A student's thread may override equals. */
    private final Set<Thread> ownThreads =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    private final Loopback loopback;
    private volatile Thread tested;

    /** Must be called before any test has run, and at most once in a process. */
    public StandardTests(Channel channel) throws IOException {
        this.channel = channel;
        ownThreads.addAll(TestWatchdog.threads());
        if (Boolean.getBoolean("assay.confined")) {
            folder.requireConfined();
        }
        tested = Thread.currentThread();
        loopback = Loopback.install(
                thread -> tested.equals(thread) || !ownThreads.contains(thread), TimeLimits::hasTimeToSpare);
    }

    /** Runs an order's tests on the calling thread. Another order may follow only if all of them left the process clean. */
    public void run(ExaminationOrder order) throws IOException, InterruptedException {
        tested = Thread.currentThread();
        ownThreads.add(tested);
        JUnitTests junit = new JUnitTests(order, Optional.of(folder));
        if (junit.hasStaleLibraries()) {
            return;
        }
        Set<String> passed = new HashSet<>();
        boolean hasRunHidden = false;
        for (ExaminationOrder.Test test : order.tests()) {
            Optional<String> unmet =
                    test.needs().stream().filter(need -> !passed.contains(need)).findFirst();
            if (unmet.isPresent()) {
                channel.send(new Skipped(test.id(), unmet.get()));
                continue;
            }
            // A public test's message could repeat what a hidden test has left in a library or in the JDK.
            if ((hasRunHidden && !test.isHidden()) || !reset(order, test)) {
                return;
            }
            hasRunHidden = test.isHidden();
            StandardDescriptors.collect();
            PrintLog.beginTest();
            LogFileLocks.clear();
            loopback.beginTest();
            EscapedException.begin(order.submission().keySet());
            channel.send(new Started(test.id()));
            Finished finished = run(order, junit, test).printing(TestOutputs.current());
            channel.send(TestOutputs.asOrdered(order, ReachedStubs.addedTo(finished)));
            if (finished.status() == Finished.Status.PASSED) {
                passed.add(test.id());
            }
            if (finished.status() == Finished.Status.TROUBLE) {
                return;
            }
            HttpClients.shutDown();
            Optional<String> leftover = leftover(junit);
            if (leftover.isPresent()) {
                channel.send(new Leftover(leftover.get()));
                return;
            }
        }
    }

    /** What the finished test has left that could disturb the next one. */
    private Optional<String> leftover(JUnitTests junit) throws InterruptedException {
        if (!Databases.closeAll()) {
            return Optional.of("a database open");
        }
        if (!hasSpareDescriptors(SPARE_DESCRIPTORS) || !StandardDescriptors.areOpen()) {
            return Optional.of("many files open, or a standard stream closed");
        }
        Optional<Thread> thread = otherThread();
        if (thread.isPresent()) {
            String name = thread.get().getName().replaceAll("\\d+", "N");
            return Optional.of("the thread \"%.80s\" running".formatted(name));
        }
        if (loopback.hasOpenSockets()) {
            return Optional.of("a socket open");
        }
        if (NetworkDefaults.areChanged()) {
            return Optional.of("a default of java.net changed");
        }
        return junit.hasStaleLibraries() ? Optional.of("a library registered with the JVM") : Optional.empty();
    }

    private boolean reset(ExaminationOrder order, ExaminationOrder.Test test) {
        try {
            folder.reset(order.submission(), test.isHidden());
            return true;
        } catch (IOException | UncheckedIOException e) {
            channel.complain("the private folder cannot be reset", e);
            return false;
        }
    }

    private Finished run(ExaminationOrder order, JUnitTests junit, ExaminationOrder.Test test)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        long limitNanos = order.fuelPerTest() + test.minFuel();
        try (var watchdog = new TestWatchdog(
                test, limitNanos, ownThreads, channel, folder, new NetworkReport(loopback), junit::running)) {
            Finished done = junit.run(test);
            var _ = Thread.interrupted();
            return watchdog.confirm(
                    TimeLimits.exceeded()
                            .filter(_ -> done.status() == Finished.Status.PASSED)
                            .map(limit -> watchdog.timedOut(limit, Optional.empty()))
                            .orElse(done.saying(folder.withoutName(done.message())))
                            .observing(seen -> seen.lasting(System.nanoTime() - start)),
                    junit.threwTimeout());
        }
    }

    private static boolean hasSpareDescriptors(int count) {
        try (var _ = new FileInputStream(new File(System.getProperty("java.home"), "lib/modules"))) {
            return count == 1 || hasSpareDescriptors(count - 1);
        } catch (IOException noneLeft) {
            return false;
        }
    }

    /** The JDK starts helpers on demand, in a group and of a class that student code cannot choose. */
    private static boolean isOfJdk(Thread thread) {
        ThreadGroup group = thread.getThreadGroup();
        return group == null
                || group.getParent() == null
                || thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread");
    }

    /** After a test with sockets, the JDK's threads count too, because they keep RMI's objects and idle connections. */
    private Optional<Thread> otherThread() throws InterruptedException {
        for (Thread thread : TestWatchdog.threads()) {
            boolean isHarmless = ownThreads.contains(thread) || (isOfJdk(thread) && !loopback.wasUsed());
            if (!isHarmless && !isIdleWorker(thread) && !thread.join(GRACE) && !isIdleWorker(thread)) {
                return Optional.of(thread);
            }
        }
        return Optional.empty();
    }

    /**
     * No test can stop the common pool, in which {@code sendAsync} and parallel streams end. The pool counts as quiescent
     * even while a task is blocked, so the worker's stack has to show that it has none.
     */
    private static boolean isIdleWorker(Thread thread) {
        return thread.getClass().getClassLoader() == null
                && thread instanceof ForkJoinWorkerThread worker
                && ForkJoinPool.commonPool().equals(worker.getPool())
                && Stream.of(worker.getStackTrace()).anyMatch(StandardTests::awaitsWork)
                && ForkJoinPool.commonPool().isQuiescent();
    }

    private static boolean awaitsWork(StackTraceElement frame) {
        return frame.getClassName().equals(ForkJoinPool.class.getName())
                && frame.getMethodName().equals("awaitWork");
    }
}
