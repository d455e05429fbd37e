package dev.assay.kit.port;

/**
 * A payment service provider. Each method is one round trip.
 *
 * <p><b>Idempotency keys.</b> A call with the same key and parameters within 24 hours returns the first call's object
 * in its current state, with no second effect. The same key with different parameters causes an
 * {@link IllegalArgumentException}. A key that is more than 24 hours old is forgotten, so the call counts as a new one.
 * A second call throws {@link Unavailable} while the first call with its key is still running.
 *
 * <p><b>Failures.</b> Any method may throw {@link Unavailable} or, 10 s after it was called, {@link OutcomeUnknown}, in
 * which case the call may still take effect later. <b>Misuse.</b> A {@code null}, an empty key or reference, an amount
 * that is not positive, an unknown id, or a refund of more than is left causes an {@link IllegalArgumentException}.
 */
public interface Psp {
    /** Makes a payment. */
    PspPayment create(String key, PspCreate request);

    /**
     * Captures the money of an authorized payment. The payment is returned as canceled if the bank refuses permanently.
     */
    PspPayment capture(String key, String paymentId);

    /** Cancels an authorized payment. The payment is returned unchanged if its money has already moved. */
    PspPayment cancel(String key, String paymentId);

    /** Refunds money of a captured payment. */
    PspPayment refund(String key, String paymentId, Money amount);

    /** Sends money to a bank account. */
    PspTransfer transfer(String key, String reference, String bankAccount, Money amount);

    /** The newest payment with a reference; {@code null} if there is none, or none yet. */
    PspPayment find(String reference);

    /** The newest transfer with a reference; {@code null} if there is none, or none yet. */
    PspTransfer findTransfer(String reference);
}
