package payment;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.PspTransfer;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.TransferStatus;
import dev.assay.kit.port.Tx;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentPorts;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WalletRow;
import payment.Tables.Due;
import payment.Tables.Payout;

/** Payouts are reserved, then transferred, then settled. All their state is in the ledger's database. */
final class Payouts {
    private final PaymentPorts ports;
    private final PaymentConfig config;

    Payouts(PaymentPorts ports) {
        this.ports = ports;
        this.config = ports.config();
    }

    /** See {@link dev.assay.labs.payment.PaymentService#payout}. */
    PayoutStatus payout(String payoutId, String seller, String bankAccount, Money amount) {
        if (!PaymentRequest.isName(payoutId)
                || !PaymentRequest.isName(seller)
                || !PaymentRequest.isName(bankAccount)
                || amount == null
                || amount.minor() <= 0) {
            return PayoutStatus.REJECTED;
        }
        // TODO If the id is new and the wallet has enough, debit it and store the payout, its journal entry and
        // its PAYOUTS_DUE row in one transaction. Then transfer and settle it as PaymentService.payout describes.
        throw new UnsupportedOperationException("Payouts.payout");
    }

    /** Retries the transfers that are due. */
    void driveDue() {
        // TODO Scan Tables.PAYOUTS_DUE for payouts whose time has come, and retry their transfers. Call
        // findTransfer first if the provider may have forgotten the key.
    }
}
