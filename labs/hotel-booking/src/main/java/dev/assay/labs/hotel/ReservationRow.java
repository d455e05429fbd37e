package dev.assay.labs.hotel;

/**
 * A reservation: one row of {@link Schema#RESERVATIONS}, kept forever. Store any additional data in your own tables.
 *
 * @param request what was asked for; never changes
 * @param totalCents the price at the moment of holding; never changes
 * @param status the current status
 * @param expiresAt when the hold ends; a payment at or after this moment is too late
 */
public record ReservationRow(HoldRequest request, long totalCents, Status status, long expiresAt) {}
