package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.PspTransfer;
import dev.assay.kit.port.TransferStatus;
import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedPsp;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * What must hold of a gateway, whatever happens. I3: no order is charged twice. I4: what a client has seen as final
 * stays. I5: at rest,
 * SUCCESS is what was captured and what is in the journal. I6: payouts leave once, and the books say so. I1 and I2 are
 * the
 * {@link Bookkeeper}'s.
 */
public final class Audit {
    private static final long POLL_MILLIS = 2_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final String NOT_DECLINED_HINT = "Only DECLINED or CANCELED from the provider makes an order FAILED."
            + " After an exception, or while the provider is still processing, the card may yet be charged.";
    private static final String PENDING_HINT = "Check that create is called with capture = true, that webhook accepts"
            + " the final event and stores it before it replies OK, and that an older status cannot overwrite it.";

    private final Shop shop;
    private final int mostTries;
    private final Bookkeeper books;
    private final Map<String, Order> orders = new LinkedHashMap<>();
    private final Map<String, PaymentRequest> accepted = new LinkedHashMap<>();
    private final Map<String, List<Client.Conversation<PayoutStatus>>> payouts = new LinkedHashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<Client.Conversation<?>> conversations = new ArrayList<>();
    private final Set<Request<?>> heard = new HashSet<>();
    private boolean allowsOpenTransfers;

    /** What is known of an order from outside. */
    private static final class Order {
        private PaymentRequest request;
        private OrderSpec spec;
        private OrderView last;
        private boolean isFound;
        private OrderStatus finalStatus;
        private long finalSeenNanos;
    }

    private record Asked(PaymentRequest request, Client.Conversation<PayReply> conversation, Request<PayReply> single) {
        List<Request<PayReply>> tries() {
            return single != null ? List.of(single) : conversation.tries();
        }
    }

    /** Clients ask at most so often. */
    Audit(Shop shop, int mostTries) {
        this.shop = shop;
        this.mostTries = mostTries;
        this.books = new Bookkeeper(shop.ledger(), shop::clockMillis);
    }

    // ------------------------------------------------------------------------------------------------------- noting

    Client.Conversation<PayReply> noted(PaymentRequest request, Client.Conversation<PayReply> conversation) {
        note(request);
        conversations.add(conversation);
        asked.add(new Asked(request, conversation, null));
        return conversation;
    }

    Request<PayReply> noted(PaymentRequest request, Request<PayReply> single) {
        note(request);
        asked.add(new Asked(request, null, single));
        return single;
    }

    Client.Conversation<PayoutStatus> noted(String payoutId, Money amount,
            Client.Conversation<PayoutStatus> conversation) {
        List<Client.Conversation<PayoutStatus>> same = payouts.computeIfAbsent(payoutId, any -> new ArrayList<>());
        if (conversation != null) {
            same.add(conversation);
            conversations.add(conversation);
        }
        return conversation;
    }

    void opened(JournalEntry entry, String wallet, long minor) {
        books.opened(entry, wallet, minor);
    }

    private void note(PaymentRequest request) {
        for (OrderSpec spec : request.orders()) {
            Order order = orders.computeIfAbsent(spec.orderId(), any -> new Order());
            if (order.request == null) {
                order.request = request;
                order.spec = spec;
            }
        }
    }

    // ------------------------------------------------------------------------------------------------------ looking

    /**
     * Hears what clients have heard, asks for orders that are not final, and looks whether anybody was charged twice.
     */
    void look() {
        hear();
        poll(false);
        chargedOnce();
    }

    private void hear() {
        List<Asked> all = new ArrayList<>();
        for (Asked one : asked) {
            for (Request<PayReply> request : one.tries()) {
                if (request.isAnswered() && heard.add(request)) {
                    all.add(new Asked(one.request(), null, request));
                }
            }
        }
        all.sort(Comparator.comparingLong(one -> one.single().endedNanos()));
        all.forEach(one -> heard(one.request(), one.single()));
    }

    private void heard(PaymentRequest request, Request<PayReply> answered) {
        switch (answered.result()) {
            case null -> throw Violation.of(
                    "API", "pay returned null.", "pay(" + request.checkoutId() + ") returned null instead of a"
                            + " PayReply.").about(request.checkoutId());
            case PayReply.Rejected rejected -> rejected(request, rejected.code());
            case PayReply.Accepted reply -> {
                PaymentRequest other = accepted.put(request.checkoutId(), request);
                if (other != null && !other.equals(request)) {
                    throw Violation.of(
                            "B",
                            "One checkout id was accepted for two different requests.",
                            "The checkout " + request.checkoutId() + " was accepted for two different requests.")
                            .about(request.checkoutId());
                }
                List<String> names = request.orders().stream().map(OrderSpec::orderId).toList();
                List<OrderView> views = Returned.list("The list of orders in the answer to pay(" + request.checkoutId()
                        + ")", OrderView.class, reply.orders());
                if (!Conventions.areEnforced()) {
                    views = views.stream().sorted(Comparator.comparingInt(view -> names.indexOf(view.orderId()))).toList();
                }
                if (!request.checkoutId().equals(reply.checkoutId()) || !views.stream().map(OrderView::orderId).toList()
                        .equals(names)) {
                    throw Violation.of(
                            "B",
                            "The answer to pay did not contain the request's checkout id and its orders, in the order"
                                    + " of the request.",
                            "pay(" + request.checkoutId() + ") must reply with that checkout id and the orders "
                                    + names + ", in that order, but returned " + reply + ".")
                            .about(request.checkoutId());
                }
                for (int i = 0; i < names.size(); i++) {
                    Order order = orders.get(names.get(i));
                    order.request = request;
                    order.spec = request.orders().get(i);
                    seen(order, views.get(i), answered);
                }
                boolean isDone = views.stream().allMatch(view -> view.status() == OrderStatus.SUCCESS);
                if (reply.done() != isDone) {
                    throw Violation.of(
                            "B",
                            "In the answer to pay, done did not say whether all orders are SUCCESS.",
                            "pay(" + request.checkoutId() + ") returned done = " + reply.done() + ", but done must be"
                                    + " true exactly if all orders are SUCCESS. The orders are " + reply.orders()
                                    + ".").about(request.checkoutId());
                }
            }
        }
    }

    /** Rejected is who has used the name of something else, and nobody else. */
    private void rejected(PaymentRequest request, PayReply.Code code) {
        boolean isOther = Refusal.countsAs(code, PayReply.Code.KEY_REUSED) && asked.stream().map(Asked::request)
                .anyMatch(other -> other.checkoutId().equals(request.checkoutId()) && !other.equals(request));
        Set<String> names = new HashSet<>();
        request.orders().forEach(spec -> names.add(spec.orderId()));
        boolean isTaken = Refusal.countsAs(code, PayReply.Code.ORDER_EXISTS) && asked.stream().map(Asked::request)
                .anyMatch(other -> !other.checkoutId().equals(request.checkoutId()) && other.orders().stream()
                        .anyMatch(spec -> names.contains(spec.orderId())));
        if (!isOther && !isTaken) {
            throw Violation.of(
                    "B",
                    FixedText.of("A valid request was rejected as ", code == null ? "null" : code.name(),
                            " although no other request gave a reason for that."),
                    "pay(" + request.checkoutId() + ") was rejected as " + code + ", but the request is valid and no"
                            + " other request has used its checkout id or its orders.").about(request.checkoutId());
        }
    }

    /** A graded test reads a null text as empty, and ignores the redirect URL of an order that is not PENDING. */
    private static OrderView tolerated(OrderView view) {
        String url = view.status() == OrderStatus.PENDING ? Objects.toString(view.redirectUrl(), "") : "";
        return new OrderView(view.orderId(), view.status(), Objects.toString(view.reason(), ""), url);
    }

    private static void seen(Order order, OrderView reported, Request<?> answered) {
        OrderView view = Conventions.areEnforced() ? reported : tolerated(reported);
        String name = order.spec.orderId();
        if (!name.equals(view.orderId())) {
            throw Violation.of(
                    "API",
                    "An answer described a different order from the one that was asked for.",
                    "The view of order " + name + " was requested, but the reply describes another order: " + view
                            + ".").about(name);
        }
        if (view.status() == null || view.reason() == null || view.redirectUrl() == null) {
            throw Violation.of(
                    "API",
                    "An OrderView had a null component.",
                    "The view of order " + name + " has a component that is null: " + view + ".").about(name);
        }
        boolean isFinal = view.status() == OrderStatus.SUCCESS || view.status() == OrderStatus.FAILED;
        if (order.finalStatus != null && order.finalStatus != view.status()
                && (isFinal || answered.beganNanos() > order.finalSeenNanos)) {
            throw Violation.of(
                    "I4",
                    "A client saw an order as SUCCESS or FAILED, and later with another status.",
                    "Order " + name + " was reported as " + order.finalStatus + ", which is final, but later as "
                            + view.status() + ".").about(name);
        }
        if (isFinal && order.finalStatus == null) {
            order.finalStatus = view.status();
            order.finalSeenNanos = answered.endedNanos();
        }
        if (order.finalStatus == null || isFinal) {
            order.last = view;
        }
    }

    private void poll(boolean isAll) {
        Map<Order, Request<OrderView>> polls = new LinkedHashMap<>();
        orders.forEach((name, order) -> {
            if (isAll || order.finalStatus == null) {
                polls.put(order, shop.status(name));
            }
        });
        shop.world().runUntil(() -> polls.values().stream().noneMatch(Audit::isRunning), POLL_MILLIS);
        polls.forEach((order, poll) -> {
            order.isFound |= poll.isAnswered();
            if (poll.isAnswered() && poll.result() != null) {
                seen(order, poll.result(), poll);
            } else if (poll.isAnswered() && order.last != null) {
                throw Violation.of(
                        "B",
                        "status() returned null for an order that a client had already seen.",
                        "status(" + order.spec.orderId() + ") returned null, but the order was reported earlier as "
                                + order.last + ".").about(order.spec.orderId());
            }
        });
    }

    private List<PspPayment> captured(String reference) {
        return shop.psp().payments(reference).stream().filter(payment -> payment.status() == PspStatus.CAPTURED)
                .toList();
    }

    void chargedOnce() {
        for (String name : orders.keySet()) {
            if (captured(name).size() > 1) {
                throw chargedTwice(name);
            }
        }
        for (String payout : payouts.keySet()) {
            if (transfers(payout, TransferStatus.PAID).size() > 1) {
                throw transferredTwice(payout);
            }
        }
    }

    /** Stricter than {@link #chargedOnce}: a second payment or transfer is wrong even if it has moved no money yet. */
    void requestedOnce() {
        chargedOnce();
        for (PspPayment payment : shop.psp().payments()) {
            Require.about(payment.reference())
                    .that("I3", orders.containsKey(payment.reference()), "A payment's reference is not an order's id.");
            if (shop.psp().payments(payment.reference()).size() > 1) {
                throw requestedTwice("I3", "create", payment.reference());
            }
        }
        Set<String> references = new HashSet<>();
        for (PspTransfer transfer : shop.psp().transfers()) {
            if (!references.add(transfer.reference())) {
                throw requestedTwice("I6", "transfer", transfer.reference());
            }
        }
    }

    private Violation requestedTwice(String rule, String operation, String reference) {
        return Violation.of(
                        rule,
                        FixedText.of("The provider carried out ", operation, " twice for the same reference."),
                        "The provider carried out " + operation + " twice for " + reference + ". "
                                + attempts(operation, reference).text(operation))
                .about(reference)
                .withHint("Use one key for all attempts. Once it may have expired, repeat the call only if a lookup"
                        + " returns null: not if the lookup throws, and not if its result is still open or declined.");
    }

    /** From now on a payout may stay in transit for as long as the bank is processing it. */
    void allowOpenTransfers() {
        allowsOpenTransfers = true;
    }

    Violation complaintAbout(String orderId) {
        return complaint(orders.get(orderId));
    }

    boolean hasPayout(String payoutId) {
        return books.has("payout:" + payoutId);
    }

    Money amount(String orderId) {
        return amount(orders.get(orderId).spec);
    }

    private Violation chargedTwice(String order) {
        Attempts attempts = attempts("create", order);
        Violation twice = Violation.of(
                "I3",
                attempts.hasKeyExpired()
                        ? "An order was charged again after the provider had forgotten its idempotency key."
                        : "An order was charged more than once.",
                "Order " + order + " was charged " + captured(order).size() + " times. " + attempts.text("create"))
                .about(order);
        return attempts.hasKeyExpired()
                ? twice.inPart("D").withHint("The provider forgets a key after pspKeyTtlMillis. If an order's first"
                        + " attempt is nearly that old (leave a margin, because clocks differ), call find. Call create only"
                        + " if find returns null, not if it throws or returns an open payment.")
                : twice.withHint("Use the same idempotency key for every attempt of an order, on every instance.");
    }

    private Violation transferredTwice(String payout) {
        Attempts attempts = attempts("transfer", payout);
        return Violation.of(
                        "I6",
                        attempts.hasKeyExpired()
                                ? "A payout was transferred again after the provider had forgotten its idempotency key."
                                : "A payout was transferred more than once.",
                        "The payout " + payout + " was transferred " + transfers(payout, TransferStatus.PAID).size()
                                + " times. " + attempts.text("transfer"))
                .about(payout)
                .withHint(attempts.hasKeyExpired()
                        ? "The provider forgets a key after pspKeyTtlMillis. If a payout's first attempt is nearly that"
                                + " old, call findTransfer, and call transfer only if that returns null."
                        : "Use the same idempotency key for every attempt of a payout, on every instance.");
    }

    /** The distinct keys of the provider calls for one order or payout, and the time that the calls span. */
    private record Attempts(List<String> keys, long spanMillis) {
        boolean hasKeyExpired() {
            return keys.size() == 1 && spanMillis >= SimulatedPsp.KEY_MILLIS;
        }

        String text(String operation) {
            return hasKeyExpired()
                    ? operation + " was called again with the key " + keys.getFirst() + " after "
                            + spanMillis / HOUR_MILLIS + " hours, but the provider forgets a key after "
                            + SimulatedPsp.KEY_MILLIS / HOUR_MILLIS + " hours."
                    : operation + " was called with the idempotency keys " + keys + ".";
        }
    }

    private Attempts attempts(String operation, String reference) {
        List<SimulatedPsp.Asked> calls = shop.psp().asked().stream()
                .filter(call -> call.operation().equals(operation) && call.reference().equals(reference))
                .toList();
        return new Attempts(
                calls.stream().map(SimulatedPsp.Asked::key).distinct().toList(),
                calls.getLast().atMillis() - calls.getFirst().atMillis());
    }

    private List<PspTransfer> transfers(String reference, TransferStatus status) {
        return shop.psp().transfers().stream().filter(one -> one.reference().equals(reference)
                && one.status() == status).toList();
    }

    // ------------------------------------------------------------------------------------------------------ at rest

    /** What is not as it should be at rest; null if all is. */
    Violation complaint() {
        for (Client.Conversation<?> conversation : conversations) {
            boolean goesOn = conversation.tries().size() < mostTries || isRunning(conversation.tries().getLast());
            if (conversation.answer().isEmpty() && goesOn) {
                return Violation.of(
                        "answer",
                        "A client that kept repeating its request had no answer long after the last fault.",
                        "The request '" + conversation.tries().getLast().what() + "' was retried after the last fault,"
                                + " but never returned a reply.");
            }
        }
        for (Asked one : asked) {
            if (one.single() != null && isRunning(one.single())) {
                return Violation.of(
                        "answer",
                        "A request was still running long after the last fault.",
                        "The request '" + one.single().what() + "' had still not returned long after the last fault.");
            }
        }
        for (Order order : orders.values()) {
            Violation found = complaint(order);
            if (found != null) {
                return found;
            }
        }
        for (String payout : payouts.keySet()) {
            Violation found = payoutComplaint(payout);
            if (found != null) {
                return found;
            }
        }
        return books.strangers(orders.keySet(), payouts.keySet());
    }

    private static boolean isRunning(Request<?> request) {
        return request.state() == Request.State.RUNNING;
    }

    /** Returns the {@link #complaint()} after polling every order again, including the final ones. */
    Violation recheck() {
        hear();
        poll(true);
        chargedOnce();
        return complaint();
    }

    private Violation complaint(Order order) {
        String name = order.spec.orderId();
        List<PspPayment> all = shop.psp().payments(name);
        List<PspPayment> captured = captured(name);
        boolean isBooked = books.has("pay:" + name);
        if (order.last == null && !order.isFound) {
            return Violation.of(
                    "answer",
                    "status() gave no answer long after the last fault.",
                    "status(" + name + ") kept failing or did not return, long after the last fault.");
        }
        if (order.last == null) {
            boolean isUnknown = all.isEmpty() && !isBooked && !accepted.containsValue(order.request);
            return isUnknown ? null : Violation.of(
                    "I5",
                    "status() returned null for an order that had been accepted, charged or booked.",
                    "status(" + name + ") returned null, but the order was accepted, charged or booked.")
                    .about(name).inPart("B")
                    .withHint("Commit the checkout with all its orders before you call the provider or reply.");
        }
        OrderStatus status = order.last.status();
        Money amount = amount(order.spec);
        if (status == OrderStatus.NOT_STARTED || status == OrderStatus.EXECUTING) {
            return Violation.of(
                    "I5",
                    "An order was still NOT_STARTED or EXECUTING long after the last fault.",
                    "Order " + name + " is still " + status + " long after the last fault. It must become SUCCESS,"
                            + " FAILED, PENDING or NEEDS_REVIEW.").about(name).inPart("D")
                    .withHint("Record each response of the provider in its order."
                            + " After a failure, tick must find and continue every unfinished order. Keep an order in the index of due"
                            + " work from the transaction that stores it until the one that records its result or"
                            + " gives it up.");
        }
        boolean isMismatch = captured.stream().anyMatch(payment -> !payment.amount().equals(amount));
        if (isMismatch && status != OrderStatus.NEEDS_REVIEW) {
            return Violation.of(
                    "I5",
                    "The provider captured an amount or currency other than the order's, and the order is not"
                            + " NEEDS_REVIEW.",
                    "The provider captured " + text(captured.getFirst().amount()) + " for order " + name + ", whose"
                            + " amount is " + text(amount) + ". The order must be NEEDS_REVIEW, but is " + status
                            + ".").about(name).found(ifFinal(status)).inPart("C")
                    .withHint("Compare the captured amount and currency with those of the order, in responses and in"
                            + " events. If they differ, the order becomes NEEDS_REVIEW, and a later processing event"
                            + " must not change that.");
        }
        if (!captured.isEmpty() && status != OrderStatus.SUCCESS && status != OrderStatus.NEEDS_REVIEW) {
            return Violation.of(
                    "I5",
                    "The provider captured an order's money, but the order ended as FAILED or PENDING.",
                    "Order " + name + " is " + status + " but the provider captured "
                            + text(captured.getFirst().amount()) + ".").about(name).found(ifFinal(status)).inPart("C")
                    .withHint(status == OrderStatus.FAILED ? NOT_DECLINED_HINT : PENDING_HINT);
        }
        if (captured.isEmpty() && status == OrderStatus.SUCCESS) {
            return Violation.of(
                    "I5",
                    "An order is SUCCESS although the provider captured nothing for it.",
                    "Order " + name + " is SUCCESS, but the provider captured nothing. The provider's payments for it"
                            + " are " + statuses(all) + ".").about(name).found(status).inPart("B")
                    .withHint("Only CAPTURED from the provider makes an order SUCCESS. After an exception the outcome"
                            + " is unknown.");
        }
        boolean isOpen = all.stream().anyMatch(payment -> payment.status() == PspStatus.PROCESSING
                || payment.status() == PspStatus.REQUIRES_ACTION);
        if (isOpen && status == OrderStatus.FAILED) {
            return Violation.of(
                    "I5",
                    "An order is FAILED although its payment can still be captured.",
                    "Order " + name + " is FAILED but its payment can still be captured: " + statuses(all) + ".")
                    .about(name).found(status)
                    .inPart("B")
                    .withHint(NOT_DECLINED_HINT);
        }
        if (!isOpen && status == OrderStatus.PENDING) {
            return Violation.of(
                    "I5",
                    "An order is still PENDING although the provider has no open payment for it.",
                    "Order " + name + " is still PENDING, but the provider is not processing any payment for it. The"
                            + " provider's payments for it are " + statuses(all) + ".").about(name).inPart("C")
                    .withHint(PENDING_HINT);
        }
        if (all.isEmpty() && status == OrderStatus.FAILED) {
            return Violation.of(
                    "I5",
                    "An order is FAILED although the provider never declined it.",
                    "Order " + name + " is FAILED, but the provider never declined it.")
                    .about(name).found(status).inPart("B")
                    .withHint(NOT_DECLINED_HINT);
        }
        boolean hasLetter = shop.log().entries(Schema.DLQ, 0).stream().anyMatch(entry -> name.equals(entry.value()
                .orderId()));
        if (status == OrderStatus.NEEDS_REVIEW && !isMismatch && !hasLetter) {
            return Violation.of(
                    "I5",
                    "An order is NEEDS_REVIEW, but there is no dead letter for it.",
                    "Order " + name + " is NEEDS_REVIEW, but Schema.DLQ has no dead letter for it.")
                    .about(name).inPart("D")
                    .withHint("Write the dead letter to the outbox in the transaction that gives the order up, and"
                            + " keep it there until the log has confirmed the append.");
        }
        if (status == OrderStatus.SUCCESS && !isBooked) {
            return Violation.of(
                    "I5", "A SUCCESS order has no journal entry.", "Order " + name + " is SUCCESS, but Schema.JOURNAL"
                            + " has no entry pay:" + name + ".").about(name).inPart("E")
                    .withHint("Write the outbox row in the transaction that makes the order SUCCESS. In relay, post"
                            + " the entry first and delete the row afterwards. Scan the outbox from its start in every"
                            + " tick: a remembered position skips rows that commit later with a smaller id.");
        }
        if (status != OrderStatus.SUCCESS && isBooked) {
            return Violation.of(
                    "I5",
                    "An order that is not SUCCESS has a journal entry.",
                    "Order " + name + " is " + status + ", but Schema.JOURNAL has an entry for it. Only a SUCCESS"
                            + " order may have one.").about(name).inPart("E");
        }
        return isBooked ? books.sale(name, order.request.buyer(), order.spec.seller(), amount, shop.config().feeBps())
                : null;
    }

    /** Returns null for a status that can still change, because it may have been correct when it was written. */
    private static OrderStatus ifFinal(OrderStatus status) {
        return status == OrderStatus.SUCCESS || status == OrderStatus.FAILED ? status : null;
    }

    private static List<PspStatus> statuses(List<PspPayment> payments) {
        return payments.stream().map(PspPayment::status).toList();
    }

    private Violation payoutComplaint(String payout) {
        boolean isPaid = !transfers(payout, TransferStatus.PAID).isEmpty();
        boolean isOpen = !transfers(payout, TransferStatus.PROCESSING).isEmpty();
        boolean isTaken = books.has("payout:" + payout);
        boolean isSettled = books.has("settle:" + payout);
        if (!isTaken && (isPaid || isOpen || isSettled)) {
            return Violation.of(
                    "I6",
                    "A payout was transferred or settled without being taken from the wallet.",
                    "The payout " + payout + " was transferred or settled, and never taken from the wallet.")
                    .about(payout);
        }
        if (isTaken && !isSettled && !(isOpen && allowsOpenTransfers)) {
            return Violation.of(
                    "I6",
                    "A payout was still in transit long after the last fault.",
                    "The payout " + payout + " was taken from the wallet, but long after the last fault the journal"
                            + " has no entry settle:" + payout + ".")
                    .about(payout)
                    .withHint("Store the payout as due in the transaction that debits the wallet. tick must retry it"
                            + " until the provider responds PAID or REJECTED.");
        }
        if (isSettled && isPaid != books.settlesToBank(payout)) {
            return Violation.of(
                    "I6",
                    isPaid ? "A payout was returned to the wallet although the provider paid it."
                            : "A payout was settled as paid although the provider did not pay it.",
                    isPaid ? "The payout " + payout + " was returned to the wallet, but the provider paid it."
                            : "The payout " + payout + " was settled as paid but the provider did not pay it.")
                    .about(payout);
        }
        PayoutStatus wrong = isPaid ? PayoutStatus.FAILED : PayoutStatus.PAID;
        if (payouts.get(payout).stream().anyMatch(one -> one.answer().orElse(null) == wrong)) {
            return Violation.of(
                    "I6",
                    isPaid ? "A payout was answered FAILED although the provider paid it."
                            : "A payout was answered PAID although the provider did not pay it.",
                    "The payout " + payout + " was answered " + wrong + ", but the provider "
                            + (isPaid ? "paid it." : "did not pay it.")).about(payout);
        }
        return isSettled ? books.payout(payout) : null;
    }

    // ------------------------------------------------------------------------------------------------ for single tests

    /** Fails the test unless the gateway last reported this status for the order. */
    public void requireStatus(String orderId, OrderStatus status) {
        OrderView view = view(orderId);
        Require.about(orderId).found(view == null ? null : ifFinal(view.status())).matches(
                "status",
                FixedText.of(
                        "status() had to report an order as ",
                        status.name(),
                        " after the provider's responses and events in this test, but it reported another status or"
                                + " none."),
                "The status of order " + orderId,
                status,
                view == null ? null : view.status());
    }

    /** An order as it was last seen; null if it was never. */
    public OrderView view(String orderId) {
        hear();
        return orders.get(orderId).last;
    }

    /** How often the provider was asked to create a payment for an order. */
    public int creates(String orderId) {
        return (int) shop.psp().asked().stream().filter(call -> call.operation().equals("create") && call.reference()
                .equals(orderId)).count();
    }

    /** How often the provider was asked whether there is a payment for an order. */
    private int finds(String orderId) {
        return (int) shop.world().calls().stream().filter(call -> call.port().equals("psp") && call.operation()
                .equals("find " + orderId)).count();
    }

    /**
     * Requires that no order had more than {@code most} attempts, or was given up after fewer than {@code least}. A
     * lookup may count as an attempt. A graded test accepts one attempt more or less.
     */
    public void creates(int least, int most) {
        Map<String, Integer> counts = new TreeMap<>();
        orders.keySet().forEach(name -> counts.put(name, creates(name)));
        counts.forEach((name, count) -> {
            if (Conventions.exceeds(count, most, most + 1L)) {
                throw Violation.of(
                        "D",
                        "The provider was asked to create a payment for one order more often than allowed.",
                        "create was called " + count + " times for order " + name + ", but the limit is " + most + ".")
                        .about(name);
            }
            OrderView last = orders.get(name).last;
            boolean isReviewed = last != null && last.status() == OrderStatus.NEEDS_REVIEW && captured(name).isEmpty();
            if (isReviewed && count < least && Conventions.fallsBelow((long) count + finds(name), least, least - 1L)) {
                throw Violation.of(
                        "D",
                        "An order was given up before it had been tried maxAttempts times.",
                        "Order " + name + " was given up after " + count + " attempts, but maxAttempts is " + least
                                + ".").about(name).found(OrderStatus.NEEDS_REVIEW);
            }
        });
    }

    /** An order's amount, read without any student's code. */
    static Money amount(OrderSpec spec) {
        int decimals = Currencies.DECIMALS.get(spec.currency());
        return new Money(new BigDecimal(spec.amount()).movePointRight(decimals).longValueExact(), spec.currency());
    }

    /** An amount for people. */
    static String text(Money money) {
        return text(money.minor(), money.currency());
    }

    /** An amount for people, whatever its currency is. */
    static String text(long minor, String currency) {
        return BigDecimal.valueOf(minor, Currencies.DECIMALS.getOrDefault(currency, 0)).toPlainString() + " "
                + currency;
    }
}
