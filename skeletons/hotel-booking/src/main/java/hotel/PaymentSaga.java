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
        // TODO What must be in the store if this process crashes right afterwards?
        throw new UnsupportedOperationException("PaymentSaga.begin");
    }

    /** Records that the money must be refunded, or must not be captured. */
    void giveBack(Tx tx, String id, Payment payment) {
        // TODO The capture may be in flight at this moment.
        throw new UnsupportedOperationException("PaymentSaga.giveBack");
    }

    /** Takes over a payment that is due, unless another instance has; false if there is nothing to do. */
    boolean takeOver(String dueId, String id) {
        // TODO Two instances find the same payment due.
        throw new UnsupportedOperationException("PaymentSaga.takeOver");
    }

    /** Continues until the payment ends or the provider does not respond. The rest becomes due later. */
    void drive(String id) {
        // TODO Which calls may be repeated? With which key?
        throw new UnsupportedOperationException("PaymentSaga.drive");
    }
}
