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
import java.util.ArrayList;
import java.util.List;
import payment.Tables.Due;
import payment.Tables.Order;
import payment.Tables.Outgoing;

/**
 * Claims an order, charges it and records the result. The process can crash after any step, and the next one resumes
 * from what is stored.
 */
final class Charges {
    // BEGIN SOLUTION
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int AT_ONCE = 8;
    // END SOLUTION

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
        // BEGIN SOLUTION
        // STUB: // TODO Scan Tables.DUE for a few orders whose time has come, earliest first, and call drive for each.
        List<Row<Due>> due = ports.payments().scan(Tables.DUE, "0", Keys.number(ports.time().now() + 1), AT_ONCE);
        Steps.each(due, row -> drive(row.value().name(), false));
        // END SOLUTION
    }

    // BEGIN SOLUTION
    boolean isDue(Order order) {
        return isOpen(order) && order.dueAt() <= ports.time().now();
    }

    private static boolean isOpen(Order order) {
        return order.status() == OrderStatus.NOT_STARTED || order.status() == OrderStatus.EXECUTING;
    }

    private static boolean isFinal(Order order) {
        return order.status() == OrderStatus.SUCCESS || order.status() == OrderStatus.FAILED;
    }
    // END SOLUTION

    /**
     * Charges an order, unless another request is working on it.
     *
     * @param isMine true if the caller has just stored the order; a tick may still have claimed it since then
     */
    void drive(String orderId, boolean isMine) {
        // BEGIN SOLUTION
        // STUB: // TODO Step B: lock the order. Return unless it is NOT_STARTED and isMine, or NOT_STARTED or EXECUTING
        // STUB: // and due. Commit it as EXECUTING, due when its lease ends. Then call ports.psp().create, and pass the
        // STUB: // response to finish. Step D: add backoff, the limit on attempts, and find before a late retry.
        // STUB: throw new UnsupportedOperationException("Charges.drive");
        Order claimed = claim(orderId, isMine);
        if (claimed == null) {
            return;
        }
        PspPayment payment;
        try {
            payment = ask(claimed);
        } catch (PortException unknown) {
            postpone(claimed, unknown.getMessage());
            return;
        }
        finish(orderId, payment);
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private Order claim(String orderId, boolean isMine) {
        try (Tx tx = ports.payments().begin()) {
            Order order = tx.lock(Tables.ORDERS, orderId).value();
            if (!isDue(order) && !(isMine && order.status() == OrderStatus.NOT_STARTED)) {
                return null;
            }
            if (order.attempts() >= config.maxAttempts()) {
                giveUp(tx, order, "the process died");
                tx.commit();
                return null;
            }
            long now = ports.time().now();
            Order claimed = change(tx, order, OrderStatus.EXECUTING, "", "", order.attempts() + 1,
                    order.attempts() == 0 ? now : order.firstTryAt(), now + config.leaseMillis());
            tx.commit();
            return claimed;
        }
    }

    private PspPayment ask(Order order) {
        if (ports.time().now() - order.firstTryAt() >= config.pspKeyTtlMillis() - HOUR_MILLIS) {
            PspPayment found = ports.psp().find(order.orderId()); // the key may be forgotten
            if (found != null) {
                return found;
            }
        }
        return ports.psp().create("order:" + order.orderId(),
                new PspCreate(order.orderId(), order.cardToken(), order.amount(), true));
    }

    /** Nobody knows what the provider did: again later, or no more. */
    private void postpone(Order claimed, String error) {
        try (Tx tx = ports.payments().begin()) {
            Order order = tx.lock(Tables.ORDERS, claimed.orderId()).value();
            if (order.status() != OrderStatus.EXECUTING || order.attempts() != claimed.attempts()) {
                return; // an event has told, or another has taken over
            }
            if (order.attempts() >= config.maxAttempts()) {
                giveUp(tx, order, error);
            } else {
                change(tx, order, OrderStatus.EXECUTING, "", "", order.attempts(), order.firstTryAt(),
                        ports.time().now() + backoff(order.attempts()));
            }
            tx.commit();
        }
    }

    private long backoff(int attempts) {
        return Math.min(config.retryCapMillis(), config.retryBaseMillis() << Math.min(attempts - 1, 30));
    }

    private void giveUp(Tx tx, Order order, String error) {
        change(tx, order, OrderStatus.NEEDS_REVIEW, "given up", "", order.attempts(), order.firstTryAt(), 0);
        DeadLetter letter = new DeadLetter(order.orderId(), order.attempts(), error);
        tx.insert(Tables.OUTBOX, "dlq:" + order.orderId(), new Outgoing(null, letter));
    }

    private Order change(
            Tx tx,
            Order order,
            OrderStatus status,
            String reason,
            String redirectUrl,
            int attempts,
            long firstTryAt,
            long dueAt) {
        Order changed = new Order(
                order.orderId(),
                order.buyer(),
                order.cardToken(),
                order.seller(),
                order.amount(),
                status,
                reason,
                redirectUrl,
                attempts,
                firstTryAt,
                dueAt);
        tx.put(Tables.ORDERS, order.orderId(), changed);
        if (order.dueAt() != 0) {
            tx.delete(Tables.DUE, Keys.number(order.dueAt()) + "|" + order.orderId());
        }
        if (dueAt != 0) {
            tx.insert(Tables.DUE, Keys.number(dueAt) + "|" + order.orderId(), new Due(order.orderId()));
        }
        return changed;
    }
    // END SOLUTION

    /** Records a payment's status from a response or event of the provider. An unknown order is ignored. */
    void finish(String orderId, PspPayment payment) {
        // BEGIN SOLUTION
        // STUB: // TODO Lock the order and, unless it is final, store the status that the payment implies, but never PENDING
        // STUB: // after NEEDS_REVIEW. In that transaction, delete its DUE row, and add the entry of a SUCCESS to OUTBOX.
        // STUB: throw new UnsupportedOperationException("Charges.finish");
        try (Tx tx = ports.payments().begin()) {
            Row<Order> row = tx.lock(Tables.ORDERS, orderId);
            if (row == null || isFinal(row.value())) {
                return;
            }
            Order order = row.value();
            switch (payment.status()) {
                case CAPTURED -> captured(tx, order, payment.amount());
                case DECLINED, CANCELED -> settle(tx, order, OrderStatus.FAILED, payment.declineCode(), "");
                default -> {
                    if (order.status() == OrderStatus.NEEDS_REVIEW) {
                        return;
                    }
                    String redirectUrl =
                            payment.status() == PspStatus.PROCESSING ? order.redirectUrl() : payment.redirectUrl();
                    settle(tx, order, OrderStatus.PENDING, "", redirectUrl);
                }
            }
            tx.commit();
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private void captured(Tx tx, Order order, Money moved) {
        if (!moved.equals(order.amount())) {
            settle(tx, order, OrderStatus.NEEDS_REVIEW, "captured " + moved, "");
            return;
        }
        settle(tx, order, OrderStatus.SUCCESS, "", "");
        tx.insert(Tables.OUTBOX, "pay:" + order.orderId(), new Outgoing(entry(order), null));
    }

    private void settle(Tx tx, Order order, OrderStatus status, String reason, String redirectUrl) {
        change(tx, order, status, reason, redirectUrl, order.attempts(), order.firstTryAt(), 0);
    }

    private JournalEntry entry(Order order) {
        String currency = order.amount().currency();
        long amount = order.amount().minor();
        long fee = money.fee(order.amount(), config.feeBps()).minor();
        List<Leg> legs = new ArrayList<>();
        legs.add(new Leg("buyer:" + order.buyer(), amount, currency));
        if (amount != fee) {
            legs.add(new Leg("seller:" + order.seller(), fee - amount, currency));
        }
        if (fee != 0) {
            legs.add(new Leg("platform:fees", -fee, currency));
        }
        return new JournalEntry("pay:" + order.orderId(), legs, ports.time().now());
    }
    // END SOLUTION
}
