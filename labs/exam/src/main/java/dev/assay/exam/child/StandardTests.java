package dev.assay.exam.child;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Skipped;
import dev.assay.exam.protocol.Started;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs tests in the standard runtime for as long as this process is clean. The grader gives the remaining tests to a
 * new process.
 */
final class StandardTests {
    private static final long GRACE_MILLIS = 50;

    /** Threads of Assay and the JDK that run no student code. */
    private static final Pattern HARMLESS =
            Pattern.compile("test watchdog|Java2D Disposer|Cleaner-\\d+|Notification Thread");

    private final ExaminationOrder order;
    private final Channel channel;
    private final PrivateFolder folder = new PrivateFolder();

    StandardTests(ExaminationOrder order, Channel channel) {
        this.order = order;
        this.channel = channel;
        if (Boolean.getBoolean("assay.confined")) {
            folder.requireConfined();
        }
    }

    void run() throws IOException, InterruptedException {
        JUnitTests junit = new JUnitTests(order, Optional.of(folder));
        Set<Long> ownThreads =
                TestWatchdog.threads().stream().map(Thread::threadId).collect(Collectors.toSet());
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
            if ((hasRunHidden && !test.isHidden()) || !reset(test)) {
                return;
            }
            hasRunHidden = test.isHidden();
            channel.send(new Started(test.id()));
            Finished finished = run(junit, test);
            channel.send(ReachedStubs.addedTo(finished));
            if (finished.status() == Finished.Status.PASSED) {
                passed.add(test.id());
            }
            if (finished.message().contains("Too many open files") || hasOtherThreads(ownThreads)) {
                return;
            }
        }
    }

    private boolean reset(ExaminationOrder.Test test) {
        try {
            folder.reset(order.submission(), test.isHidden());
            return true;
        } catch (IOException | UncheckedIOException e) {
            channel.complain("the private folder cannot be reset", e);
            return false;
        }
    }

    private Finished run(JUnitTests junit, ExaminationOrder.Test test) {
        long start = System.nanoTime();
        try (var _ = new TestWatchdog(test.id(), order.fuelPerTest() + test.minFuel(), channel, folder)) {
            Finished done = junit.run(test);
            var _ = Thread.interrupted();
            return folder.isFull()
                    ? TestWatchdog.full(test.id())
                    : done.saying(folder.withoutName(done.message()))
                            .observing(seen -> seen.lasting(System.nanoTime() - start));
        }
    }

    private static boolean hasOtherThreads(Set<Long> own) throws InterruptedException {
        for (Thread thread : TestWatchdog.threads()) {
            if (!own.contains(thread.threadId())
                    && !HARMLESS.matcher(thread.getName()).matches()
                    && !thread.join(Duration.ofMillis(GRACE_MILLIS))) {
                return true;
            }
        }
        return false;
    }
}
