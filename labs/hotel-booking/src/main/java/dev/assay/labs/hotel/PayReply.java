package dev.assay.labs.hotel;

/** The answer to {@link BookingService#pay}. */
public enum PayReply {
    /** The reservation is confirmed. */
    CONFIRMED,
    /** The card was declined: the rooms are free again. */
    DECLINED,
    /** The hold had already expired. */
    EXPIRED,
    /** The guest has canceled, or the bank refused to capture. */
    CANCELED,
    /** The outcome is not known yet. The service continues the payment by itself; retry later. */
    IN_PROGRESS,
    /** There is no such reservation. */
    NOT_FOUND,
    /** The card is null or blank: nothing happened. */
    INVALID
}
