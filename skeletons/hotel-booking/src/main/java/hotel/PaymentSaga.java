package hotel;

import dev.assay.kit.port.Money;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.PspCreate;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.hotel.HotelPorts;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;

/**
 * Runs payments step by step: call the provider, then record its response. An interrupted step is retried with the same
 * key. Until the card is authorized, a payment can be rolled back. After that it only moves forward, unless the bank
 * refuses.
 */
final class PaymentSaga {
    private final HotelPorts ports;
    private final Transactions transactions;
    private final Rooms rooms;

    PaymentSaga(HotelPorts ports, Transactions transactions, Rooms rooms) {
        this.ports = ports;
        this.transactions = transactions;
        this.rooms = rooms;
    }

    /** Records that a payment has started, before the provider is called. */
    void begin(Tx tx, String id, ReservationRow reservation, String cardToken) {
        // TODO Write a Payment row with the card, the amount and the step AUTHORIZE. Replace the hold's Due
        // row with one for the time at which another instance should take over.
        throw new UnsupportedOperationException("PaymentSaga.begin");
    }

    /** Records that the money must be refunded, or must not be captured. */
    void giveBack(Tx tx, String id, Payment payment) {
        // TODO Set the payment's step to GIVE_BACK, and write a Due row so that tick finishes the refund after
        // a crash.
        throw new UnsupportedOperationException("PaymentSaga.giveBack");
    }

    /** Takes over a payment that is due, unless another instance has; false if there is nothing to do. */
    boolean takeOver(String dueId, String id) {
        // TODO In a transaction, lock the reservation and check that its payment is still unfinished and due.
        // If so, move its Due row to a later time and return true. Delete a Due row that is out of date.
        throw new UnsupportedOperationException("PaymentSaga.takeOver");
    }

    /** Continues until the payment ends or the provider does not respond. The rest becomes due later. */
    void drive(String id) {
        // TODO Step 5: authorize the card, confirm the reservation, and capture the money. Record each
        // response in a transaction, but only if the payment is still at the step that you read. Step 6: make
        // every call safe to repeat. Step 7: void or refund the payment. A late cancellation leaves the payment's
        // step unchanged, so check the reservation's status too before you change it or release its rooms.
        throw new UnsupportedOperationException("PaymentSaga.drive");
    }
}
