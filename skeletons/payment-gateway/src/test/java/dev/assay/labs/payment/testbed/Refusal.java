package dev.assay.labs.payment.testbed;

import dev.assay.exam.Require;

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
            }
        });
    }
}
