package dev.assay.simulator.fiber;

import java.util.List;

/**
 * Recognizes a deadlock on one of the JVM's own monitors. Student code uses simulated locks, but a few methods of the
 * JDK call it back while they hold a real one. If the fiber is suspended there, nothing can release that monitor.
 */
public final class RealMonitors {
    /** No background thread of the JVM locks objects of these classes, so their owner must be a suspended fiber. */
    private static final List<String> LOCKED_ONLY_BY_FIBERS =
            List.of("java.lang.Throwable", "java.lang.StringBuffer", "java.io.", "java.text.", "dev.assay.lib.");

    private RealMonitors() {}

    /** Whether the running fiber or the kernel's thread waits for such a monitor. The answer is independent of load. */
    public static boolean isDeadlocked(Thread thread) {
        if (thread.getState() != Thread.State.BLOCKED) {
            return false;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        return stack.length > 0
                && LOCKED_ONLY_BY_FIBERS.stream().anyMatch(stack[0].getClassName()::startsWith)
                && thread.getState() == Thread.State.BLOCKED;
    }
}
