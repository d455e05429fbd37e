package dev.assay.labs.hotel;

/** The answer to {@link BookingService#cancel}. */
public sealed interface CancelReply {
    /**
     * The reservation was canceled, by this request or earlier. A repeated request gets the same reply.
     *
     * @param refundCents what the guest gets back; 0 for a hold, after the free cancellation period, or if the bank had
     *     refused the capture
     */
    record Canceled(long refundCents) implements CancelReply {}

    /** There is nothing to cancel: the card was declined. */
    record Declined() implements CancelReply {}

    /**
     * It cannot be canceled.
     *
     * @param status the reason: a payment is in progress, or the hold has expired
     */
    record Refused(Status status) implements CancelReply {}

    /** There is no such reservation. */
    record NotFound() implements CancelReply {}
}
