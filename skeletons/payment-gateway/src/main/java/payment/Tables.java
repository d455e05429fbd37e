package payment;

import dev.assay.kit.port.Money;
import dev.assay.kit.port.Table;
import dev.assay.labs.payment.DeadLetter;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PayoutStatus;

/** Your tables: a proposal. Change what you like. */
final class Tables {
    /** In the payments database. */
    static final Table<Checkout> CHECKOUTS = new Table<>("checkouts", Checkout.class);
    static final Table<Order> ORDERS = new Table<>("orders", Order.class);
    /** When an order is next due: id = Keys.number(dueAt) + "|" + orderId. */
    static final Table<Due> DUE = new Table<>("due", Due.class);
    /** Messages for other systems, each written in the same transaction as the change that it reports. */
    static final Table<Outgoing> OUTBOX = new Table<>("outbox", Outgoing.class);

    /** In the ledger's database. */
    static final Table<Payout> PAYOUTS = new Table<>("payouts", Payout.class);
    static final Table<Due> PAYOUTS_DUE = new Table<>("payouts-due", Due.class);

    private Tables() {}

    record Checkout(PaymentRequest request) {}

    /** dueAt is 0 when nothing more is due. */
    record Order(
            String orderId,
            String buyer,
            String cardToken,
            String seller,
            Money amount,
            OrderStatus status,
            String reason,
            String redirectUrl,
            int attempts,
            long firstTryAt,
            long dueAt) {}

    record Due(String name) {}

    /** One of the two is there, the other is null. */
    record Outgoing(JournalEntry entry, DeadLetter letter) {}

    record Payout(
            String seller,
            String bankAccount,
            Money amount,
            PayoutStatus status,
            int attempts,
            long firstTryAt,
            long dueAt) {}
}
