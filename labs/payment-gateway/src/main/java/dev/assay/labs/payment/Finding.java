package dev.assay.labs.payment;

/**
 * The result of reconciling an order, a payment or a line. "Here" means in our books, and "there" in the provider's
 * settlement file.
 */
public enum Finding {
    /** SUCCESS here, and charged once with the same amount there. */
    MATCHED,
    /** Not charged there, and too recent to be expected in the file. */
    IN_FLIGHT,
    /** SUCCESS here, not charged there. */
    MISSING_AT_PSP,
    /** Not final here, charged there. */
    CONFIRM_PAID,
    /** Not final here, not charged there, and old. */
    CONFIRM_UNPAID,
    /** FAILED here, charged there. */
    REFUND_DUE,
    /** SUCCESS here, charged there with a different amount or currency. */
    AMOUNT_MISMATCH,
    /** An additional charge for the same reference. */
    DUPLICATE_CHARGE,
    /** Charged there, but we have no such order. */
    UNKNOWN_REFERENCE,
    /** A line that contradicts itself or another line with the same id. */
    BAD_LINE
}
