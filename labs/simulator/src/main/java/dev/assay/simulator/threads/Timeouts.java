package dev.assay.simulator.threads;

import java.time.Duration;

/** JUnit's timeouts in virtual time. Only time in which every thread waits counts; the instruction budget limits the rest. */
public final class Timeouts {
    private Timeouts() {}

    /** The start of a measurement, in nanoseconds. */
    public static long now() {
        return Scheduler.active.idleNanos;
    }

    /** Throws an {@link AssertionError} if more than the limit has passed since the start. */
    public static void check(long start, Duration limit) {
        Duration taken = Duration.ofNanos(now() - start);
        if (taken.compareTo(limit) > 0) {
            throw new AssertionError("The test allows " + limit.toMillis() + " ms, but your code waited for "
                    + taken.toMillis() + " ms.");
        }
    }

    public static void beginMethod() {
        Scheduler.active.idleNanosAtStart = now();
    }

    public static void endMethod(long limitNanos) {
        check(Scheduler.active.idleNanosAtStart, Duration.ofNanos(limitNanos));
    }
}
