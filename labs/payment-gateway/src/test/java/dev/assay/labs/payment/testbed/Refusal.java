package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.payment.PayReply;

/** Requires that a call throws an {@link IllegalArgumentException}, which a {@link NumberFormatException} is, too. */
public final class Refusal {
    private Refusal() {}

    /** Requires it of a call. */
    public static void of(String kind, Runnable call) {
        of(kind, kind, call);
    }

    /** Requires it of a call whose description {@code what} has values; {@code kind} is fixed text. */
    public static void of(String kind, String what, Runnable call) {
        Require.refused(kind, what, IllegalArgumentException.class, () -> {
            try {
                call.run();
            } catch (IllegalArgumentException refused) {
                throw new IllegalArgumentException();
            } catch (RuntimeException thrown) {
                throw isTolerated(thrown) ? new IllegalArgumentException() : thrown;
            }
        });
    }

    /** Whether the running test accepts this exception in place of the specified one. A crash is never a refusal. */
    static boolean isTolerated(RuntimeException thrown) {
        boolean isCrash = thrown instanceof NullPointerException || thrown instanceof UnsupportedOperationException;
        return !isCrash && !Conventions.areEnforced();
    }

    /** Whether a reply is a rejection with this code. A graded test accepts any code. */
    public static boolean isRejected(PayReply reply, PayReply.Code code) {
        return reply instanceof PayReply.Rejected rejected && countsAs(rejected.code(), code);
    }

    static boolean countsAs(PayReply.Code actual, PayReply.Code expected) {
        return actual == expected || !Conventions.areEnforced();
    }
}
