package dev.assay.labs.payment.stress;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.WorkloadPart;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspTransfer;
import dev.assay.kit.port.Row;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentService;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WalletRow;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Refusal;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Webhooks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Requests one at a time and without faults, so that every answer and every cost is known. Instance a serves the
 * requests. Instance b ticks and receives the events.
 */
final class QuietDay {
    private static final int MAX_WAIT_SECONDS = 60;

    private final Schedule schedule;
    private final Shop shop;
    private final List<PaymentRequest> checkouts = new ArrayList<>();
    private final Map<String, Payout> payouts = new HashMap<>();

    private record Payout(String seller, String bankAccount, Money amount) {
        PayoutStatus outcome() {
            return bankAccount.endsWith(Cards.NO_ACCOUNT) ? PayoutStatus.FAILED : PayoutStatus.PAID;
        }
    }

    QuietDay(PaymentSolution solution, Schedule schedule) {
        this.schedule = schedule;
        shop = Inputs.plan(solution, schedule, Inputs.config(schedule.stream("config")))
                .instances(2)
                .eventsTo(1)
                .withoutTicks()
                .events(new Webhooks.Manner(1_000, 5_000, 2))
                .open();
        shop.fund("s0", new Money(100_000, "USD"));
        shop.server(1).tickEvery(1_000);
    }

    private <R> R answer(Request<R> request) {
        return shop.world().await(request, 120_000);
    }

    private <R> R ask(String what, Function<PaymentService, R> call) {
        return answer(shop.server(0).request(what, call));
    }

    private boolean waitUntil(BooleanSupplier isDone, int maxSeconds) {
        for (int second = 0; second < maxSeconds && !isDone.getAsBoolean(); second++) {
            shop.runFor(1_000);
        }
        return isDone.getAsBoolean();
    }

    /** Sends invalid requests, and then a valid one with the same names, which must still be free. */
    void invalidRequests(RandomStream random) {
        PaymentRequest valid = Inputs.checkout(schedule, random, 98, 1, Cards.GOOD);
        for (PaymentRequest request : Inputs.invalid(schedule, random, valid)) {
            Require.matches(
                    "invalid",
                    "For an invalid request, pay() did not return Rejected with the code INVALID.",
                    "The answer to " + request,
                    new PayReply.Rejected(PayReply.Code.INVALID),
                    ask("pay", service -> service.pay(request)));
        }
        Money one = new Money(1, "USD");
        for (String name : Inputs.invalidNames(random)) {
            Require.matches(
                    "invalid",
                    "status() did not return null for an order id that is null or malformed.",
                    "status(" + name + ")",
                    null,
                    answer(shop.status(name)));
            requireRejected(name, new Payout("s0", "bank", one));
            requireRejected("p", new Payout(name, "bank", one));
            requireRejected("p", new Payout("s0", name, one));
            ask("balance", service -> {
                Libraries.refused("balance(" + name + ", USD)", () -> service.balance(name, "USD"));
                Libraries.refused("balance(s0, " + name + ")", () -> service.balance("s0", name));
                Libraries.refused("balance(s0, ZZZ)", () -> service.balance("s0", "ZZZ"));
                return true;
            });
        }
        for (Money amount : Arrays.asList(
                null, new Money(0, "USD"), new Money(-1 - Draw.scaled(random, 0, Long.MAX_VALUE), "USD"))) {
            requireRejected("p", new Payout("s0", "bank", amount));
        }
        pay(valid);
    }

    private void requireRejected(String id, Payout payout) {
        PayoutStatus status =
                ask("payout", service -> service.payout(id, payout.seller(), payout.bankAccount(), payout.amount()));
        Require.matches(
                "payouts",
                "payout() did not return REJECTED for an invalid argument, or for a known payout id with other"
                        + " arguments.",
                "The answer to " + payout + " with the id " + id,
                PayoutStatus.REJECTED,
                status);
    }

    /** A new checkout, a repeated one, one that reuses a name, or a payout. */
    void step(RandomStream random, int number) {
        PaymentRequest known = Draw.from(random, checkouts);
        switch (random.nextInt(10)) {
            case 0, 1, 2 ->
                pay(Inputs.checkout(
                        schedule,
                        random,
                        number,
                        Draw.oneOf(random, 1, 1, 1, 1, 2, 3, 20),
                        Draw.from(random, Inputs.CARDS)));
            case 3 -> repeat(known);
            case 4 -> {
                PayReply reply = answer(shop.payAt(0, Inputs.namesake(random, known)));
                Require.about(known.checkoutId())
                        .that(
                                "name",
                                Refusal.isRejected(reply, PayReply.Code.KEY_REUSED),
                                "pay() did not return Rejected with KEY_REUSED for a different request with a known checkout"
                                        + " id.",
                                "Another request with a known checkout id must get KEY_REUSED, but got " + reply + ".");
            }
            case 5 -> {
                PaymentRequest rival = Inputs.rival(schedule, random, number, known);
                PayReply reply = answer(shop.payAt(0, rival));
                Require.about(rival.checkoutId(), known.checkoutId())
                        .that(
                                "order",
                                Refusal.isRejected(reply, PayReply.Code.ORDER_EXISTS),
                                "pay() did not return Rejected with ORDER_EXISTS for a checkout that contains another"
                                        + " checkout's order.",
                                "A checkout with another checkout's order must get ORDER_EXISTS, but got " + reply
                                        + ".");
                List<OrderSpec> own = rival.orders().stream()
                        .filter(order -> !known.orders().contains(order))
                        .toList();
                pay(new PaymentRequest(rival.checkoutId(), rival.buyer(), rival.cardToken(), own));
            }
            default ->
                payout(
                        random,
                        Draw.oneOf(
                                random,
                                "p" + number,
                                "p" + random.nextInt(3),
                                known.orders().getFirst().orderId()));
        }
    }

    void pay(PaymentRequest request) {
        boolean isSingle = request.orders().size() == 1;
        payWithin(
                request, isSingle ? 24 : Integer.MAX_VALUE, 3 * request.orders().size());
        checkouts.add(request);
        OrderStatus outcome = outcome(request);
        waitUntil(
                () -> request.orders().stream()
                        .map(order -> view(request, order))
                        .allMatch(view -> view.status() == outcome),
                MAX_WAIT_SECONDS);
        requireOutcome(request);
        BooleanSupplier isBooked = () -> request.orders().stream()
                .allMatch(order -> shop.ledger().committed(Schema.JOURNAL, "pay:" + order.orderId()) != null);
        Require.that(
                "deadline",
                outcome != OrderStatus.SUCCESS || waitUntil(isBooked, Conventions.areEnforced() ? 10 : 30),
                "Without faults, a SUCCESS order had no journal entry after ten seconds.");
    }

    private void repeat(PaymentRequest request) {
        boolean isFinished = outcome(request) == OrderStatus.SUCCESS || outcome(request) == OrderStatus.FAILED;
        payWithin(
                request,
                isFinished ? 5 + 3 * request.orders().size() : Integer.MAX_VALUE,
                isFinished ? 0 : Integer.MAX_VALUE);
        requireOutcome(request);
    }

    private void payWithin(PaymentRequest request, int maxStatements, int maxProviderCalls) {
        int before = shop.world().calls().size();
        PayReply reply = answer(shop.payAt(0, request));
        Require.about(request.checkoutId())
                .that(
                        "B",
                        reply instanceof PayReply.Accepted,
                        "A valid request was not accepted.",
                        "pay must accept " + request + ", but returned " + reply + ".");
        List<PortCall> calls = shop.world().calls().stream()
                .skip(before)
                .filter(call -> call.instance().equals("a"))
                .toList();
        WorkloadPart.run("B", () -> requireCost(request, calls, maxStatements, maxProviderCalls));
    }

    private void requireCost(PaymentRequest request, List<PortCall> calls, int maxStatements, int maxProviderCalls) {
        long provider = calls.stream().filter(call -> call.port().equals("psp")).count();
        String what = (checkouts.contains(request) ? "A repeated pay" : "pay") + " for "
                + request.orders().size() + " orders made ";
        Require.that(
                "cost",
                !Conventions.exceeds(
                        provider,
                        maxProviderCalls,
                        maxProviderCalls + 3L * request.orders().size()),
                "pay made more provider calls than the contract allows.",
                what + provider + " provider calls; " + maxProviderCalls + " are allowed.");
        Require.that(
                "cost",
                !Conventions.exceeds(calls.size() - provider, maxStatements, 3L * maxStatements),
                "pay made more database calls than the contract allows.",
                what + (calls.size() - provider) + " database calls; " + maxStatements + " are allowed.");
    }

    private static OrderStatus outcome(PaymentRequest request) {
        return switch (request.cardToken()) {
            case Cards.DECLINED, Cards.CANCELED, Cards.SLOW_DECLINED -> OrderStatus.FAILED;
            case Cards.TOO_MUCH, Cards.TOO_LITTLE, Cards.WRONG_CURRENCY -> OrderStatus.NEEDS_REVIEW;
            case Cards.STUCK -> OrderStatus.PENDING;
            default -> OrderStatus.SUCCESS;
        };
    }

    /** The order as it was last seen, with its redirect URL checked. */
    private OrderView view(PaymentRequest request, OrderSpec order) {
        OrderView view = shop.audit().view(order.orderId());
        boolean waitsForBuyer =
                view.status() == OrderStatus.PENDING && request.cardToken().equals(Cards.PAGE);
        Require.about(order.orderId())
                .that(
                        "redirect",
                        view.redirectUrl().isEmpty() != waitsForBuyer,
                        "An order must have a redirect URL while it waits for the buyer, and only then.",
                        "An order must have a redirect URL while it waits for the buyer, and only then. With the card '"
                                + request.cardToken() + "' it is " + view + ".");
        return view;
    }

    private void requireOutcome(PaymentRequest request) {
        for (OrderSpec order : request.orders()) {
            OrderView view = view(request, order);
            String what = "order " + order.orderId() + ", paid with the card '" + request.cardToken() + "',";
            OrderStatus decided = switch (view.status()) {
                case SUCCESS, FAILED, NEEDS_REVIEW -> view.status();
                default -> null; // an intermediate status may have been correct when it was written
            };
            // The provider decides at once for these two cards. For the others, a webhook brings the outcome.
            boolean isImmediate = List.of(Cards.GOOD, Cards.DECLINED).contains(request.cardToken());
            WorkloadPart.run(
                    isImmediate ? "B" : "C",
                    () -> Require.about(order.orderId())
                            .found(decided)
                            .matches(
                                    "status",
                                    "Without faults, status() of an order was not the status that the provider's response or"
                                            + " event calls for.",
                                    "The status of " + what,
                                    outcome(request),
                                    view.status()));
            if (request.cardToken().equals(Cards.DECLINED) && Conventions.areEnforced()) {
                Require.about(order.orderId())
                        .matches(
                                "reason",
                                "For a declined order, status() did not give the provider's decline code as the reason.",
                                "The reason of a declined order",
                                Cards.CODE,
                                view.reason());
            }
            if (request.cardToken().equals(Cards.STUCK)) {
                Require.about(order.orderId())
                        .matches(
                                "tries",
                                "The service did not call create exactly once for an order that became PENDING. A PENDING"
                                        + " order must not be retried.",
                                "The number of create calls for a PENDING order",
                                1,
                                shop.audit().creates(order.orderId()));
            }
        }
    }

    private void payout(RandomStream random, String id) {
        Payout known = payouts.get(id);
        if (known != null) {
            long minor = known.amount().minor();
            requireRejected(
                    id,
                    Draw.oneOf(
                            random,
                            new Payout("other", known.bankAccount(), known.amount()),
                            new Payout(known.seller(), "other", known.amount()),
                            new Payout(
                                    known.seller(),
                                    known.bankAccount(),
                                    new Money(minor + 1, known.amount().currency())),
                            new Payout(known.seller(), known.bankAccount(), new Money(minor, "CHF"))));
            return;
        }
        String seller = Draw.oneOf(random, "s0", "s0", "s1");
        String currency = random.chance(800) ? "USD" : Inputs.currency(random);
        long balance = balance(seller, currency);
        long minor = Math.max(1, Draw.oneOf(random, balance, balance + 1, balance / 2, balance / 9));
        Payout payout = new Payout(seller, Draw.from(random, Inputs.BANK_ACCOUNTS), new Money(minor, currency));
        PayoutStatus first = send(id, payout);
        String what = "With " + balance + " in the wallet, the answer to " + payout;
        if (minor > balance) {
            Require.about(id, Schema.wallet(seller, currency))
                    .matches(
                            "payouts",
                            "payout() did not return INSUFFICIENT_FUNDS for more money than the wallet holds.",
                            what,
                            PayoutStatus.INSUFFICIENT_FUNDS,
                            first);
            return;
        }
        if (first != PayoutStatus.IN_PROGRESS) {
            Require.about(id)
                    .matches(
                            "payouts",
                            "For a payout that the wallet covers, payout() returned neither IN_PROGRESS nor the bank's"
                                    + " decision (PAID or FAILED).",
                            what,
                            payout.outcome(),
                            first);
        }
        payouts.put(id, payout);
        waitUntil(() -> shop.ledger().committed(Schema.JOURNAL, "settle:" + id) != null, MAX_WAIT_SECONDS);
        Require.about(id)
                .matches(
                        "payouts",
                        "After the bank had decided, a repeated payout() did not return its decision (PAID or FAILED).",
                        "The answer to a repeated payout after the bank has decided",
                        payout.outcome(),
                        send(id, payout));
        List<Money> transferred = shop.psp().transfers().stream()
                .filter(transfer -> transfer.reference().equals(id))
                .map(PspTransfer::amount)
                .toList();
        Require.about(id)
                .matches(
                        "payouts",
                        "The provider did not get exactly one transfer, of the requested amount, for a payout.",
                        "The list of amounts that were transferred for a payout",
                        List.of(payout.amount()),
                        transferred);
        Require.about(id, Schema.wallet(seller, currency))
                .matches(
                        "payouts",
                        "After a payout was settled, balance() was not reduced by its amount if it was PAID, or restored if"
                                + " it FAILED.",
                        "The balance after a payout",
                        payout.outcome() == PayoutStatus.PAID ? balance - minor : balance,
                        balance(seller, currency));
    }

    private PayoutStatus send(String id, Payout payout) {
        return answer(shop.payoutAt(0, id, payout.seller(), payout.bankAccount(), payout.amount()));
    }

    private long balance(String seller, String currency) {
        Row<WalletRow> wallet = shop.ledger().committed(Schema.WALLET, Schema.wallet(seller, currency));
        Money expected = new Money(wallet == null ? 0 : wallet.value().minor(), currency);
        Require.about(Schema.wallet(seller, currency))
                .matches(
                        "balance",
                        "PaymentService.balance() did not return the amount in the seller's wallet, in the requested"
                                + " currency.",
                        "The result of balance()",
                        expected,
                        ask("balance", service -> service.balance(seller, currency)));
        return expected.minor();
    }

    /** Lets the last events and leases pass, and checks everything once more. */
    void finish() {
        shop.runFor(shop.config().leaseMillis());
        shop.settle(300_000);
        checkouts.forEach(this::requireOutcome);
        shop.requireCheapTick();
    }
}
