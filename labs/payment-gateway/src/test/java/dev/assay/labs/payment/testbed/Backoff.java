package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedPsp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The waits between the tries of an order or a payout. */
public final class Backoff {
    /** A try can begin with database calls, which take more or less time. */
    private static final long CALLS_MILLIS = 50;

    /** Under contention, a try can also begin with a wait for a lock and a lookup at the provider. */
    private static final long CONTENDED_CALLS_MILLIS = 1_000;

    private Backoff() {}

    /**
     * The latest start of the next try after the end of try n, in milliseconds; n counts from 1. A graded test allows
     * about twice the agreed wait.
     */
    public static long maxWaitMillis(PaymentConfig config, int n) {
        long graceMillis = Conventions.areEnforced() ? 0 : Math.max(3_000, agreedMillis(config, n));
        return agreedMillis(config, n) + 2_000 + graceMillis;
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
        requireWaits(times, config, lastsMillis, outcome, true);
    }

    /** Like {@link #require}, for a test that is not about the waits. A graded run accepts early tries. */
    public static void requireProgress(List<Long> times, PaymentConfig config, long lastsMillis, String outcome) {
        requireWaits(times, config, lastsMillis, outcome, Conventions.areEnforced());
    }

    private static void requireWaits(
            List<Long> times, PaymentConfig config, long lastsMillis, String outcome, boolean checksMinimum) {
        for (int n = 1; n < times.size(); n++) {
            long wait = times.get(n) - times.get(n - 1);
            long least = agreedMillis(config, n) / 2;
            long most = maxWaitMillis(config, n) + lastsMillis;
            String details =
                    "Attempt " + (n + 1) + " started " + wait + " ms after attempt " + n + ", which " + outcome;
            if (checksMinimum && wait < least - CALLS_MILLIS) {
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

    /**
     * Requires that no order or payout was retried too early. It may be late, because it can queue behind others.
     *
     * @param calls the provider calls of a run without pauses, crashes or clock skew, oldest first
     */
    public static void requireNoneEarly(List<SimulatedPsp.Asked> calls, PaymentConfig config) {
        Map<String, List<Long>> times = new HashMap<>();
        for (SimulatedPsp.Asked call : calls) {
            String what = call.operation() + " for " + call.reference();
            List<Long> earlier = times.computeIfAbsent(what, _ -> new ArrayList<>());
            if (!earlier.isEmpty()) {
                long wait = call.atMillis() - earlier.getLast();
                long least = agreedMillis(config, earlier.size()) / 2;
                if (wait < least - CONTENDED_CALLS_MILLIS) {
                    throw Violation.of(
                                    "backoff",
                                    "While several orders or payouts were waiting, one was retried earlier than the"
                                            + " backoff allows.",
                                    "The call of " + what + " was repeated " + wait + " ms after attempt "
                                            + earlier.size() + ". The backoff requires at least " + least + " ms.")
                            .about(call.reference())
                            .at(call.atMillis())
                            .withHint("Claim each item just before its call, and check then that no other request or"
                                    + " tick has claimed it since you stored it or found it due.");
                }
            }
            earlier.add(call.atMillis());
        }
    }
}
