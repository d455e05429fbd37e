package dev.assay.exam.child;

import dev.assay.exam.child.Child.Answer;
import dev.assay.exam.protocol.Done;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.FrameCodec;
import dev.assay.exam.protocol.Working;
import dev.assay.testing.Await;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Child JVMs that answer one order after another, for tests that ask neither how a child starts nor how it ends. There
 * are as many as orders at one time; whoever sends one order after another has a single one.
 */
final class LastingChildren implements AutoCloseable {
    private record Idle(Process process, InputStream answers) {}

    private final Child child;
    private final Queue<Idle> idle = new ConcurrentLinkedQueue<>();

    LastingChildren(Child child) {
        this.child = child;
    }

    /** What a child says to an order. One that ends instead is replaced for the next order. */
    Answer answer(ExaminationOrder order) throws IOException, InterruptedException {
        Idle taken = idle.poll();
        if (taken == null) {
            Process process = child.start();
            taken = new Idle(process, new BufferedInputStream(process.getInputStream()));
        }
        boolean isDone = false;
        try {
            FrameCodec.write(taken.process().getOutputStream(), order);
            List<Frame> frames = new ArrayList<>();
            try {
                while (!isDone) {
                    frames.add(FrameCodec.read(taken.answers()));
                    isDone = frames.getLast() instanceof Done;
                    frames.removeIf(Working.class::isInstance);
                }
            } catch (EOFException end) {
                return new Answer(frames, OptionalInt.of(Await.exit(taken.process())));
            }
            idle.add(taken);
            return new Answer(frames, OptionalInt.empty());
        } finally {
            if (!isDone) {
                taken.process().destroyForcibly();
            }
        }
    }

    @Override
    public void close() {
        idle.forEach(each -> each.process().destroyForcibly());
    }
}
