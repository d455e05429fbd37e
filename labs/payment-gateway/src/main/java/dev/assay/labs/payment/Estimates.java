package dev.assay.labs.payment;

/**
 * Capacity questions. You may return plain numbers or compute them.
 *
 * <p>An answer is correct if it is within 10 % of the true value, or if it is that value rounded to one or two
 * significant digits. Do not round where a question says "Exact".
 */
public interface Estimates {
    /** 1,000,000 payments a day: how many a second, on average? */
    double paymentsPerSecond();

    /**
     * At a peak of 10 times that average, with calls of the provider that take 300 ms on average: how many calls are in
     * flight at a time?
     */
    double callsInFlightAtPeak();

    /**
     * 1,000,000 checkouts a day with 1.3 orders each, 3 legs an order, 120 bytes a leg: by how many gigabytes (10^9
     * bytes) does the journal grow in a year of 365 days?
     */
    double journalGigabytesPerYear();

    /**
     * With {@link PaymentConfig#standard} and every call refused at once: how many seconds of backoff pass in total
     * before an order is given up? Exact.
     */
    double secondsBeforeGivingUp();
}
