package gateway.stress;

import gateway.open.Callbacks;
import java.util.function.Supplier;

/**
 * Judges single calls, and records violations for the end of the test. It uses no synchronization, which could hide a race
 * or change the schedule of a released trace.
 *
 * <p>Released traces rule out these checks in two places. A fixed scene that precedes a {@code new Random()} must not take
 * longer, because the seed depends on the time. And a check at the very end of a {@code Call} adds a step to the trace.
 */
public record CallRules(Callbacks callbacks) {
    void require(boolean condition, String rule) {
        if (!condition) {
            callbacks.violation(rule);
        }
    }

    /** Makes a call that must not wait. */
    <T> T atOnce(Supplier<T> call, String rule) {
        long start = System.nanoTime();
        T result = call.get();
        requireAtOnce(start, rule);
        return result;
    }

    /** Requires that no noticeable time has passed since this reading of {@code System.nanoTime}. */
    void requireAtOnce(long startNanos, String rule) {
        require(System.nanoTime() - startNanos <= Scenario.TOLERANCE_NANOS, rule);
    }
}
