package dev.assay.labs.payment;

/**
 * An order that was given up.
 *
 * <p>Conventions: The number of attempts is exact, and the last error is not null.
 *
 * @param orderId the order
 * @param attempts the number of attempts that were made
 * @param lastError your description of the last error
 */
public record DeadLetter(String orderId, int attempts, String lastError) {}
