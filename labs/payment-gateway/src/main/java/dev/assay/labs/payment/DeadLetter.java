package dev.assay.labs.payment;

/**
 * An order that was given up.
 *
 * @param orderId the order
 * @param attempts the number of attempts that were made
 * @param lastError your description of the last error; not null
 */
public record DeadLetter(String orderId, int attempts, String lastError) {}
