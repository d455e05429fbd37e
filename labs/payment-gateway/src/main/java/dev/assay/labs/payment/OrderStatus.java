package dev.assay.labs.payment;

/** The status of an order. */
public enum OrderStatus {
    /** Stored; the provider was not asked yet. */
    NOT_STARTED,
    /** The provider has been called, or will be called again. The outcome is unknown. */
    EXECUTING,
    /** The provider is still processing the payment, or is waiting for the buyer. An event will report the result. */
    PENDING,
    /** The money has moved. Final. */
    SUCCESS,
    /** The provider has refused: no money has moved, and none will. Final. */
    FAILED,
    /** Given up, and waiting for manual review. A later event or answer can still make it SUCCESS or FAILED. */
    NEEDS_REVIEW
}
