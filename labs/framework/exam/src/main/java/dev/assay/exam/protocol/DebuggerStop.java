package dev.assay.exam.protocol;

import java.util.List;
import java.util.Optional;

/**
 * The event before which a replay waits for a debugger. The JVM's debugging agent does the waiting: it stays idle until a
 * {@link Reached} is thrown, and then suspends all threads until a debugger has attached and resumed them. The child
 * announces the stop with a second {@link Ready}.
 *
 * @param event the event's id in the trace
 * @param timeNanos its virtual time, which tells it from an event with the same id in a different run
 */
public record DebuggerStop(int event, long timeNanos) {
    private static final String EVENT = "assay.child.stopEvent";
    private static final String TIME = "assay.child.stopNanos";

    /** The signal to the agent. A debugger shows its name. */
    public static final class Reached extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** The options that give a JVM this stop. */
    public List<String> jvmOptions() {
        return List.of("-D" + EVENT + "=" + event, "-D" + TIME + "=" + timeNanos);
    }

    /** The stop that this JVM was given, if any. */
    public static Optional<DebuggerStop> ofThisProcess() {
        return Optional.ofNullable(Integer.getInteger(EVENT)).map(id -> new DebuggerStop(id, Long.getLong(TIME)));
    }

    /** Returns when a debugger lets the run continue. */
    public static void awaitDebugger() {
        try {
            throw new Reached();
        } catch (Reached _) {
            // The failing step comes next. Set breakpoints in your own code, and resume.
        }
    }
}
