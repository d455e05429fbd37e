package dev.assay.exam.child;

import dev.assay.exam.child.io.Capture;
import dev.assay.exam.child.io.Channel;
import dev.assay.exam.child.junit.StandardTests;
import dev.assay.exam.child.limits.CpuBackstop;
import dev.assay.exam.child.loading.SolutionLoaders;
import dev.assay.exam.child.verdict.LabMismatch;
import dev.assay.exam.protocol.ChildFailed;
import dev.assay.exam.protocol.Discovered;
import dev.assay.exam.protocol.Done;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Ready;
import dev.assay.simulator.fuel.junit.RunningTest;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The child's main class. Reads orders from standard input, answers with frames on standard output, and ends when its
 * input does. It ends abruptly on purpose: nothing that student code has left behind, a thread or a hook, can hold it.
 * Grading starts a new process for each submission. Only a lab's own solutions, or several runs of one student's code,
 * share a process.
 */
public final class ChildMain {
    /** A lab in the standard runtime sets it. The other runtimes count calls, and never reach the default. */
    public static final long STACK_BYTES = Long.getLong("assay.stackMegabytes", 64) << 20;

    private static final int DONE = 0;
    private static final int FAILED = 1;

    /** Null until the first order in the standard runtime. Only one order is served at a time. */
    private static volatile StandardTests standard;

    private ChildMain() {}

    /** Serves orders. Takes no arguments. */
    public static void main(String[] arguments) {
        NativeAccessDenial.applyIfRequested();
        Channel channel = Channel.claim();
        // JUnit and jqwik log, and what they say would stand among the student's own prints, with a date.
        Logger.getLogger("").setLevel(Level.OFF);
        AtomicBoolean isBusy = new AtomicBoolean();
        SolutionLoaders loaders = new SolutionLoaders();
        try {
            while (true) {
                ExaminationOrder order = channel.order();
                if (!isBusy.compareAndSet(false, true)) {
                    throw new IOException("the grader sent an order before the last one was done");
                }
                Capture capture = Capture.install();
                channel.send(new Ready(System.getProperty("java.runtime.version")));
                Thread.ofPlatform()
                        .name("examination")
                        .stackSize(STACK_BYTES)
                        .start(() -> serve(order, channel, loaders, capture, isBusy));
            }
        } catch (EOFException end) {
            // Nobody listens any more.
            Runtime.getRuntime().halt(isBusy.get() ? FAILED : DONE);
        } catch (IOException e) {
            channel.complain("the order cannot be read", e);
        } finally {
            // Also if the heap is full: a test may be waiting for a class that only this thread can receive.
            Runtime.getRuntime().halt(FAILED);
        }
    }

    private static void serve(
            ExaminationOrder order, Channel channel, SolutionLoaders loaders, Capture capture, AtomicBoolean isBusy) {
        try {
            switch (order.mode()) {
                case EXAMINE, REPLAY -> {
                    if (order.isJUnit() && RunningTest.IS_STANDARD) {
                        standard = standard == null ? new StandardTests(channel) : standard;
                        standard.run(order);
                    } else {
                        try (var _ = new CpuBackstop(channel, capture, order.seedFactor())) {
                            new Examination(order, channel, loaders).run();
                        }
                    }
                    channel.send(capture.printed());
                }
                case DISCOVER -> channel.send(discover(order));
            }
            isBusy.set(false);
            channel.send(new Done());
            return;
        } catch (LabMismatch trouble) {
            giveUp(channel, trouble.getMessage());
        } catch (Throwable thrown) {
            channel.complain("the child has failed", thrown);
            giveUp(channel, "the child has failed: " + thrown.getClass().getName() + "; its standard error says where");
        }
        Runtime.getRuntime().halt(FAILED);
    }

    private static Discovered discover(ExaminationOrder order) {
        return new TestDiscovery(ChildMain.class.getClassLoader()).discover(order.publicJar(), order.hiddenJar());
    }

    private static void giveUp(Channel channel, String text) {
        try {
            channel.send(new ChildFailed(text));
        } catch (IOException e) {
            channel.complain("the grader does not listen", e);
        }
    }
}
