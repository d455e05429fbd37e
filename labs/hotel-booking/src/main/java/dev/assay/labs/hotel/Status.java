package dev.assay.labs.hotel;

/**
 * The status of a reservation. The only legal transitions are from PENDING_HOLD to PENDING_PAYMENT, CANCELED or
 * EXPIRED, from PENDING_PAYMENT to CONFIRMED or CANCELED, and from CONFIRMED to CANCELED. A reservation occupies rooms
 * in the first three statuses, and none in the last two.
 */
public enum Status {
    /** Rooms are held until {@link ReservationRow#expiresAt}. */
    PENDING_HOLD,
    /** Being paid for: it can no longer expire. */
    PENDING_PAYMENT,
    /** The card was authorized. The money is captured now or very soon. */
    CONFIRMED,
    /** Canceled by the guest, or because the card was declined, or because the bank refused to capture. */
    CANCELED,
    /** Nobody paid in time. */
    EXPIRED
}
