package gateway.hidden;

import gateway.open.Callbacks;

/**
 * Judges single calls, and records violations for the end of the test. It uses no synchronization, which could hide a race
 * or change the schedule of a released trace.
 */
record CallRules(Callbacks callbacks) {
    void require(boolean condition, String rule) {
        if (!condition) {
            callbacks.violation(rule);
        }
    }

    /** Requires that no noticeable time has passed since this reading of {@code System.nanoTime}. */
    void requireAtOnce(long startNanos, String rule) {
        require(System.nanoTime() - startNanos <= Scenario.TOLERANCE_NANOS, rule);
    }
}
