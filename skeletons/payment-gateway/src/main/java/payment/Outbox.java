package payment;

import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.PaymentPorts;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WalletRow;
import java.util.List;
import payment.Tables.Outgoing;

/** Delivers the outbox rows of the payments database to the ledger and the log. */
final class Outbox {
    private static final int AT_ONCE = 10;

    private final PaymentPorts ports;

    Outbox(PaymentPorts ports) {
        this.ports = ports;
    }

    /** Delivers each pending row, and then deletes it. */
    void relay() {
        List<Row<Outgoing>> rows = ports.payments().scan(Tables.OUTBOX, "!", "~", AT_ONCE);
        Steps.each(rows, row -> {
            // TODO Step B: post the row's entry to Schema.JOURNAL and update the seller's wallet in one ledger
            // transaction, then delete the row. After a crash you may see the same row again. Step D: append
            // dead letters to Schema.DLQ.
            throw new UnsupportedOperationException("Outbox.relay");
        });
    }
}
