package dev.assay.simulator.threads;

/** The virtual time that counts against JUnit's timeouts besides instructions: that in which every thread waits. */
public final class Timeouts {
    private Timeouts() {}

    /** How long the running test has waited so far. */
    public static long waitedNanos() {
        return Scheduler.active.idleNanos;
    }
}
