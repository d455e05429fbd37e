package dev.assay.grader.sandbox.examine;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Test processes that wait for another examination, which saves JVM start-up and JIT compilation. A result does not
 * depend on earlier examinations. Student code may be hostile, however, so the code of two students must never share a
 * pool. Safe for use by several threads.
 */
public final class TestProcessPool implements AutoCloseable {
    private final int maxLaunches;

    /** The most recently used process comes first. */
    private final List<Idle> idle = new ArrayList<>();

    private final Map<SandboxDetection.Question, SandboxDetection.Found> sandboxes = new ConcurrentHashMap<>();

    private record Idle(Launch launch, ChildProcess process) {}

    /**
     * Creates an empty pool.
     *
     * @param maxLaunches for how many different command lines it keeps processes, at least 1
     */
    public TestProcessPool(int maxLaunches) {
        if (maxLaunches < 1) {
            throw new IllegalArgumentException("maxLaunches is " + maxLaunches);
        }
        this.maxLaunches = maxLaunches;
    }

    /** Removes and returns a process that was launched in this way. If there is none, it makes room for one. */
    synchronized Optional<ChildProcess> take(Launch launch) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle one = all.next();
            if (one.launch().equals(launch)) {
                all.remove();
                return Optional.of(one.process());
            }
        }
        keepLatest(maxLaunches - 1);
        return Optional.empty();
    }

    synchronized void release(Launch launch, ChildProcess process) {
        idle.addFirst(new Idle(launch, process));
        keepLatest(maxLaunches);
    }

    /** The sandbox that an earlier probe has found for the same question, or else the result of this probe. */
    SandboxDetection.Found sandbox(SandboxDetection.Question question, Supplier<SandboxDetection.Found> probe) {
        return sandboxes.computeIfAbsent(question, _ -> probe.get());
    }

    /** Ends the idle processes. The pool can still be used afterwards. */
    @Override
    public synchronized void close() {
        keepLatest(0);
    }

    private void keepLatest(int launches) {
        List<Launch> kept =
                idle.stream().map(Idle::launch).distinct().limit(launches).toList();
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle one = all.next();
            if (!kept.contains(one.launch())) {
                all.remove();
                one.process().close();
            }
        }
    }
}
