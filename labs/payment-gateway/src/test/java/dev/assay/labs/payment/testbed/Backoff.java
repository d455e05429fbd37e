package dev.assay.labs.payment.testbed;

import dev.assay.labs.payment.PaymentConfig;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;

/** The waits between the tries of an order or a payout. */
public final class Backoff {
    /** A try can begin with database calls, which take more or less time. */
    private static final long CALLS_MILLIS = 50;

    private Backoff() {}

    /** The latest start of the next try after the end of try n, in milliseconds; n counts from 1. */
    public static long maxWaitMillis(PaymentConfig config, int n) {
        return agreedMillis(config, n) + 2_000;
    }

    private static long agreedMillis(PaymentConfig config, int n) {
        return (long) Math.min((double) config.retryCapMillis(), config.retryBaseMillis() * Math.pow(2, n - 1));
    }

    /**
     * Requires that no try came too early or too late.
     *
     * @param times when the provider was called, in virtual milliseconds
     * @param lastsMillis how long a try may take until the wait begins
     * @param outcome how every try ended, as fixed text, for example {@code was refused}
     */
    public static void require(List<Long> times, PaymentConfig config, long lastsMillis, String outcome) {
        for (int n = 1; n < times.size(); n++) {
            long wait = times.get(n) - times.get(n - 1);
            long least = agreedMillis(config, n) / 2;
            long most = maxWaitMillis(config, n) + lastsMillis;
            String details =
                    "Attempt " + (n + 1) + " started " + wait + " ms after attempt " + n + ", which " + outcome;
            if (wait < least - CALLS_MILLIS) {
                throw Violation.of(
                                "backoff",
                                FixedText.of(
                                        "After an attempt that ",
                                        outcome,
                                        ", the next came earlier than the backoff allows."),
                                details + ". The backoff requires at least " + least + " ms.")
                        .at(times.get(n));
            }
            if (wait > most) {
                throw Violation.of(
                                "backoff",
                                FixedText.of(
                                        "After an attempt that ",
                                        outcome,
                                        ", the next came later than the backoff allows."),
                                details + ". The backoff allows at most " + most + " ms.")
                        .at(times.get(n));
            }
        }
    }
}
