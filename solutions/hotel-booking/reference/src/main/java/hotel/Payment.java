package hotel;

import dev.assay.kit.port.Row;
import dev.assay.kit.port.Statements;
import dev.assay.kit.port.Table;
import dev.assay.kit.port.Tx;

/**
 * The progress of a reservation's payment: one row of the saga log, keyed by the reservation's id. Change it only while
 * you hold the lock on the reservation's row.
 *
 * @param step what is to be done next, or how it ended
 * @param cardToken the card
 * @param amountCents the amount to charge
 * @param pspId what the provider calls the payment; empty while it is not known
 * @param isFree whether the guest has canceled in time
 * @param dueAt when another instance takes over, unless the payment has advanced by then
 * @param beganAt when the payment started, which tells you how old its idempotency keys are
 */
record Payment(
        Step step, String cardToken, long amountCents, String pspId, boolean isFree, long dueAt, long beganAt) {
    private static final Table<Payment> TABLE = new Table<>("payments", Payment.class);

    /** The first three steps still have work to do, and the others are final. */
    enum Step {
        AUTHORIZE,
        CAPTURE,
        GIVE_BACK,
        CAPTURED,
        GIVEN_BACK,
        DECLINED,
        REFUSED;

        boolean isEnd() {
            return compareTo(GIVE_BACK) > 0;
        }
    }

    /** The payment of a reservation; null if none was started. */
    static Payment of(Statements store, String reservationId) {
        Row<Payment> row = store.get(TABLE, reservationId);
        return row == null ? null : row.value();
    }

    /** Stores the current state. */
    void write(Tx tx, String reservationId) {
        tx.put(TABLE, reservationId, this);
    }

    Payment to(Step next) {
        return new Payment(next, cardToken, amountCents, pspId, isFree, dueAt, beganAt);
    }

    Payment authorized(String id) {
        return new Payment(Step.CAPTURE, cardToken, amountCents, id, isFree, dueAt, beganAt);
    }

    Payment freeOfCharge(long nextDueAt) {
        return new Payment(Step.GIVE_BACK, cardToken, amountCents, pspId, true, nextDueAt, beganAt);
    }

    Payment dueAt(long nextDueAt) {
        return new Payment(step, cardToken, amountCents, pspId, isFree, nextDueAt, beganAt);
    }
}
