package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.fuel.Fuel;

/** Checks of invalid calls. The type of the exception is a convention. */
public final class Refusals {
    private Refusals() {}

    /** Requires that a call is refused. */
    public static void require(String call, Class<? extends RuntimeException> type, Runnable action) {
        require(call, call, type, action);
    }

    /** Requires that a call is refused; {@code what} describes the call with its values. */
    public static void require(String call, String what, Class<? extends RuntimeException> type, Runnable action) {
        if (Conventions.areEnforced()) {
            Require.refused(call, what, type, action);
        } else {
            String problem = " must be refused, but no exception was thrown.";
            Require.that("refusal", isRefused(action), FixedText.of(call, problem), what + problem);
        }
    }

    /** Makes an invalid call in a test of something else. A graded run also allows the solution to ignore the call. */
    public static void attempt(String call, Class<? extends RuntimeException> type, Runnable action) {
        if (Conventions.areEnforced()) {
            Require.refused(call, type, action);
        } else {
            isRefused(action);
        }
    }

    /** Whether the call throws an exception other than that of an unwritten method. */
    public static boolean isRefused(Runnable action) {
        int depth = Fuel.depth();
        try {
            action.run();
            return false;
        } catch (UnsupportedOperationException unwritten) {
            throw unwritten;
        } catch (RuntimeException refusal) {
            Fuel.restore(depth); // an exception leaves student code without restoring the call depth
            return true;
        }
    }
}
