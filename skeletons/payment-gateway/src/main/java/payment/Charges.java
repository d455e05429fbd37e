package payment;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.PspCreate;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.payment.DeadLetter;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentPorts;
import payment.Tables.Due;
import payment.Tables.Order;
import payment.Tables.Outgoing;

/**
 * Claims an order, charges it and records the result. The process can crash after any step, and the next one resumes
 * from what is stored.
 */
final class Charges {
    private final PaymentPorts ports;
    private final PaymentConfig config;
    private final MoneyCodec money;

    Charges(PaymentPorts ports, MoneyCodec money) {
        this.ports = ports;
        this.config = ports.config();
        this.money = money;
    }

    /** Charges the orders that are due. Called by every tick. */
    void driveDue() {
        // TODO Scan Tables.DUE for a few orders whose time has come, earliest first, and call drive for each.
    }

    /**
     * Charges an order, unless another request is working on it.
     *
     * @param isMine true if the caller has just stored the order; a tick may still have claimed it since then
     */
    void drive(String orderId, boolean isMine) {
        // TODO Step B: lock the order. Return unless it is NOT_STARTED and isMine, or NOT_STARTED or EXECUTING
        // and due. Commit it as EXECUTING, due when its lease ends. Then call ports.psp().create, and pass the
        // response to finish. Step D: add backoff, the limit on attempts, and find before a late retry.
        throw new UnsupportedOperationException("Charges.drive");
    }

    /** Records a payment's status from a response or event of the provider. An unknown order is ignored. */
    void finish(String orderId, PspPayment payment) {
        // TODO Lock the order and, unless it is final, store the status that the payment implies, but never PENDING
        // after NEEDS_REVIEW. In that transaction, delete its DUE row, and add the entry of a SUCCESS to OUTBOX.
        throw new UnsupportedOperationException("Charges.finish");
    }
}
