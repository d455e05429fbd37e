package dev.assay.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Ends the JVM and its child processes when no test has started or finished for {@value #LIMIT} seconds, and prints
 * where each thread is. Maven then fails, and names the class.
 *
 * <p>Jupiter's own timeout would not do. It does not apply to jqwik, and it only interrupts a thread, which stops neither
 * an endless loop nor a read from a process. Without the configuration parameter, this listener does nothing, so the
 * launchers that tests start themselves are not affected.
 */
public final class Watchdog implements TestExecutionListener {
    /** The configuration parameter with the limit, in seconds. */
    public static final String LIMIT = "assay.test.limitSeconds";

    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Semaphore progress = new Semaphore(0);
    private Optional<Thread> watcher = Optional.empty();

    /** Called by JUnit's launcher, which finds this class as a service. */
    public Watchdog() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        watcher = plan.getConfigurationParameters()
                .get(LIMIT, seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .map(limit -> Thread.ofPlatform().daemon().name("watchdog").start(() -> watch(limit)));
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        running.add(test.getUniqueId());
        progress.release();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(test.getUniqueId());
        progress.release();
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        watcher.ifPresent(Thread::interrupt);
    }

    private void watch(Duration limit) {
        try {
            while (progress.tryAcquire(limit.toSeconds(), TimeUnit.SECONDS)) {
                progress.drainPermits();
            }
        } catch (InterruptedException allFinished) {
            return;
        }
        try {
            report(limit);
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private void report(Duration limit) {
        // A test may have replaced System.err, and Maven buffers it.
        PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            err.println(thread);
            for (StackTraceElement frame : frames) {
                err.println("\tat " + frame);
            }
        });
        err.println("No test has started or finished for " + limit.toSeconds() + " s. Still running:");
        running.stream().sorted().forEach(err::println);
    }
}
