package dev.assay.exam.child;

import com.sun.management.OperatingSystemMXBean;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.Working;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Enforces the limits of one test in the standard runtime. A thread cannot be stopped, so it ends the process. */
final class TestWatchdog implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int MAX_THREADS = 2_000;

    private final Thread tested = Thread.currentThread();
    private final String testId;
    private final long limitNanos;
    private final Channel channel;
    private final PrivateFolder folder;
    private final Thread watchdog;

    /** Starts watching. The limit applies to the process's CPU time, and twice the limit to the time spent waiting. */
    TestWatchdog(String testId, long limitNanos, Channel channel, PrivateFolder folder) {
        this.testId = testId;
        this.limitNanos = limitNanos;
        this.channel = channel;
        this.folder = folder;
        watchdog = Thread.ofPlatform().daemon().name("test watchdog").start(this::watch);
    }

    private void watch() {
        try {
            // Most tests end before this, and never load the management classes.
            Thread.sleep(INTERVAL.multipliedBy(5));
            var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            long startCpuNanos = system.getProcessCpuTime();
            long waitedNanos = 0;
            while (true) {
                List<Thread> threads = threads();
                boolean isComputing = threads.stream()
                        .anyMatch(one -> !one.equals(watchdog)
                                && !one.getName().equals(ChildMain.READER)
                                && tested.getThreadGroup().equals(one.getThreadGroup())
                                && one.getState() == Thread.State.RUNNABLE);
                waitedNanos += isComputing ? INTERVAL.toNanos() / 20 : INTERVAL.toNanos();
                if (folder.isFull()) {
                    stop(full(testId));
                } else if (threads.size() > MAX_THREADS) {
                    stop(spent(
                            testId,
                            "THREADS",
                            "Your code ran more than %d threads at once.".formatted(MAX_THREADS),
                            Optional.empty()));
                } else if (system.getProcessCpuTime() - startCpuNanos > limitNanos) {
                    timeOut("Your code exceeded this test's limit on CPU time. Look for an infinite loop.");
                } else if (waitedNanos > 2 * limitNanos) {
                    timeOut("This test waited for too long. Look for a deadlock, or for a wait that nothing ends.");
                }
                send(Working.COMPUTING);
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException closed) {
            // The test has ended.
        } catch (IOException e) {
            channel.complain("the grader does not listen", e);
        }
    }

    /** All live platform threads. */
    static List<Thread> threads() {
        ThreadGroup all = Thread.currentThread().getThreadGroup().getParent();
        Thread[] threads = new Thread[2 * all.activeCount()];
        return Arrays.asList(threads).subList(0, all.enumerate(threads));
    }

    static Finished full(String testId) {
        return spent(
                testId,
                "DISK",
                "Your code filled the test's folder. The limits are %d MB and %d files."
                        .formatted(PrivateFolder.MAX_BYTES >> 20, PrivateFolder.MAX_FILES),
                Optional.empty());
    }

    private void timeOut(String message) throws IOException, InterruptedException {
        var stacks = ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 256);
        stop(spent(
                testId,
                "CPU_TIME",
                message,
                Stream.of(stacks)
                        .flatMap(thread -> Stream.of(thread.getStackTrace()))
                        .filter(FaultAttribution::isStudents)
                        .findFirst()));
    }

    private static Finished spent(String testId, String rule, String message, Optional<StackTraceElement> frame) {
        return Finished.stopped(
                testId,
                rule,
                message,
                frame.map(FaultAttribution::file).orElse(""),
                frame.map(one -> Math.max(0, one.getLineNumber())).orElse(0));
    }

    private void stop(Finished verdict) throws IOException, InterruptedException {
        synchronized (channel) {
            send(verdict);
            Runtime.getRuntime().halt(0);
        }
    }

    private void send(Frame frame) throws IOException, InterruptedException {
        synchronized (channel) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            channel.send(frame);
        }
    }

    /** Stops watching. After this returns, the watchdog sends nothing. */
    @Override
    public void close() {
        synchronized (channel) {
            watchdog.interrupt();
        }
    }
}
