package dev.assay.labs.payment;

/**
 * The gateway's settings. The tests use several different values, so do not hard-code them.
 *
 * @param feeBps what the platform keeps, hundredths of a percent
 * @param retryBaseMillis the wait before the first retry
 * @param retryCapMillis the longest such wait
 * @param maxAttempts the number of attempts after which an order is given up
 * @param leaseMillis how long an instance that calls the provider has exclusive use of the order, before another may
 *     take over; longer than the provider's timeout
 * @param pspKeyTtlMillis the time after which the provider has forgotten an idempotency key
 * @param webhookSecret the key with which the provider signs events
 * @param webhookToleranceMillis how old, or how far ahead, an event's time may be by this machine's clock
 */
public record PaymentConfig(
        int feeBps,
        long retryBaseMillis,
        long retryCapMillis,
        int maxAttempts,
        long leaseMillis,
        long pspKeyTtlMillis,
        String webhookSecret,
        long webhookToleranceMillis) {
    /** 2.9 %, 1 s to 60 s, 6 attempts, 30 s, 24 h, 5 min. */
    public static PaymentConfig standard() {
        return new PaymentConfig(290, 1_000, 60_000, 6, 30_000, 86_400_000, "whsec_lab", 300_000);
    }
}
