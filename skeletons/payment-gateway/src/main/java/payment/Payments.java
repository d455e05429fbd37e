package payment;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentPorts;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentService;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.Signatures;
import dev.assay.labs.payment.WalletRow;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.labs.payment.WebhookReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import payment.Tables.Checkout;
import payment.Tables.Due;
import payment.Tables.Order;

/** The gateway's entry point for requests, events and ticks. */
final class Payments implements PaymentService {
    private final PaymentPorts ports;
    private final MoneyCodec money;
    private final Charges charges;
    private final Outbox outbox;
    private final Payouts payouts;

    Payments(PaymentPorts ports, MoneyCodec money) {
        this.ports = ports;
        this.money = money;
        this.charges = new Charges(ports, money);
        this.outbox = new Outbox(ports);
        this.payouts = new Payouts(ports);
    }

    private static final int MOST_ORDERS = 20;

    @Override
    public PayReply pay(PaymentRequest request) {
        List<Money> amounts = amounts(request);
        if (amounts.isEmpty()) {
            return new PayReply.Rejected(PayReply.Code.INVALID);
        }
        // TODO In one transaction, store the checkout, its orders and their Tables.DUE rows, due in
        // leaseMillis. If the checkout exists, compare the two requests instead; reject an order of another
        // checkout. Call charges.drive for each order, and reply with the orders as they are then stored.
        throw new UnsupportedOperationException("Payments.pay");
    }

    /** The orders' amounts; empty if something in the request is invalid. */
    private List<Money> amounts(PaymentRequest request) {
        List<Money> amounts = new ArrayList<>();
        if (request == null || !PaymentRequest.isName(request.checkoutId()) || !PaymentRequest.isName(request.buyer())
                || request.cardToken() == null || request.orders() == null || request.orders().size() > MOST_ORDERS) {
            return amounts;
        }
        Set<String> names = new HashSet<>();
        for (OrderSpec spec : request.orders()) {
            if (spec == null || !PaymentRequest.isName(spec.orderId()) || !PaymentRequest.isName(spec.seller())
                    || !names.add(spec.orderId())) {
                return List.of();
            }
            try {
                amounts.add(money.parse(spec.amount(), spec.currency()));
            } catch (IllegalArgumentException invalid) {
                return List.of();
            }
            if (amounts.getLast().minor() == 0) {
                return List.of();
            }
        }
        return amounts;
    }

    @Override
    public OrderView status(String orderId) {
        if (!PaymentRequest.isName(orderId)) {
            return null;
        }
        // TODO Read the order from ports.payments() and return its view, or null if there is no such order.
        throw new UnsupportedOperationException("Payments.status");
    }

    @Override
    public WebhookReply webhook(long timestampMillis, String signatureHex, String body) {
        // TODO Check the signature and the timestamp, parse the body, build a PspPayment from the event,
        // and pass it to charges.finish. Until then this method returns null, so that the tests of step B can
        // run without it.
        return null;
    }

    @Override
    public PayoutStatus payout(String payoutId, String seller, String bankAccount, Money amount) {
        return payouts.payout(payoutId, seller, bankAccount, amount);
    }

    @Override
    public Money balance(String seller, String currency) {
        if (!PaymentRequest.isName(seller) || currency == null || !Currencies.DECIMALS.containsKey(currency)) {
            throw new IllegalArgumentException("no wallet: " + seller + ", " + currency);
        }
        // TODO Return the amount in the seller's row of Schema.WALLET in ports.ledger(), or 0 if there is
        // none.
        throw new UnsupportedOperationException("Payments.balance");
    }

    @Override
    public void tick() {
        Steps.each(List.<Runnable>of(charges::driveDue, outbox::relay, payouts::driveDue), Runnable::run);
    }
}
