package dev.assay.labs.payment;

/**
 * An order that was given up.
 *
 * @param orderId which
 * @param attempts how often the provider was asked
 * @param lastError your description of the last error; not null
 */
public record DeadLetter(String orderId, int attempts, String lastError) {}
