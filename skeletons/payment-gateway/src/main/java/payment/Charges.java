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

    /** Charges what is due. */
    void driveDue() {
        // TODO Charge the orders that are due, earliest first. You can write this last, but tick already calls
        // it.
    }

    /**
     * Charges an order, unless another request is working on it.
     *
     * @param isMine whether this request has stored it
     */
    void drive(String orderId, boolean isMine) {
        // TODO Claim the order, so that other instances keep away and know when to take over. Then call the
        // provider, and record its response.
        throw new UnsupportedOperationException("Charges.drive");
    }

    /** Records a payment's status from a response or event of the provider. An unknown order is ignored. */
    void finish(String orderId, PspPayment payment) {
        // TODO Other requests do this concurrently. A final status never changes, and a SUCCESS must reach the
        // ledger.
        throw new UnsupportedOperationException("Charges.finish");
    }
}
