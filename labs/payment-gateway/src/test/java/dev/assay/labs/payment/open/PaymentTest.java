package dev.assay.labs.payment.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.labs.payment.DeadLetter;
import dev.assay.labs.payment.Estimates;
import dev.assay.labs.payment.Finding;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Ledger;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OurCharge;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Posted;
import dev.assay.labs.payment.Reconciliation;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.SettlementLine;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.labs.payment.WebhookReply;
import dev.assay.labs.payment.testbed.Backoff;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.LedgerChecks;
import dev.assay.labs.payment.testbed.MoneyChecks;
import dev.assay.labs.payment.testbed.Refusal;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.Webhooks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One small example for each main rule. The hidden tests check the same rules with more inputs and faults. */
@Part(id = "P", title = "Public tests")
final class PaymentTest {
    private static final Money TEN = new Money(1_000, "USD");
    private static final long DAY_AND_AN_HOUR_MILLIS = 90_000_000;

    /** Events that arrive after the test has ended, so that the gateway cannot rely on them. */
    private static final Webhooks.Manner NO_EVENTS =
            new Webhooks.Manner(2 * DAY_AND_AN_HOUR_MILLIS, 2 * DAY_AND_AN_HOUR_MILLIS, 1);

    /** Waits of 2 s to 5 s, 4 attempts, a lease of 12 s, and events that are at most a minute old. */
    private static PaymentConfig settings(int feeBps) {
        return new PaymentConfig(feeBps, 2_000, 5_000, 4, 12_000, 86_400_000, "whsec_example", 60_000);
    }

    /** Injects a fault into the first call whose operation starts with this text. */
    private static void once(Shop.Plan plan, String port, String operation, Fault fault) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        plan.trouble().whenever(
                call -> call.port().equals(port) && call.operation().startsWith(operation) && isFirst.getAndSet(false),
                fault);
    }

    private static Shop.Plan plan(PaymentSolution solution, Schedule schedule) {
        return new Shop.Plan(solution, solution.money(), schedule);
    }

    private static PaymentRequest checkout(String name, String card, int orders) {
        List<OrderSpec> specs = IntStream.range(0, orders)
                .mapToObj(i -> new OrderSpec(name + "_" + i, "s" + i, "12.5", "USD")).toList();
        return new PaymentRequest(name, "buyer", card, specs);
    }

    @Test
    @Check(
            id = "P1",
            title = "Amounts are parsed and formatted",
            hint = "Work in minor units. The currency determines the number of decimals.",
            hintFor = "parse")
    void amounts(PaymentSolution solution) {
        MoneyCodec money = solution.money();
        new TreeMap<>(Map.of("12.34", 1_234L, "1.2", 120L, "0.05", 5L, "0.29", 29L, "7", 700L)).forEach((text, minor) ->
                Require.equal(
                        "parse",
                        "The result of parse()",
                        "parse(\"" + text + "\", USD)",
                        new Money(minor, "USD"),
                        money.parse(text, "USD")));
        Require.equal("parse", "parse(\"5\", JPY)", new Money(5, "JPY"), money.parse("5", "JPY"));
        Require.equal("parse", "parse(\"1.234\", KWD)", new Money(1_234, "KWD"), money.parse("1.234", "KWD"));
        for (String bad : List.of("1.230", "-1", "1e3", "", ".5", "1.")) {
            Refusal.of("A malformed amount", "parse(\"" + bad + "\", USD)", () -> money.parse(bad, "USD"));
        }
        Require.equal("format", "format of 5 minor units of USD", "0.05", money.format(new Money(5, "USD")));
        Require.equal("format", "format of 5 minor units of JPY", "5", money.format(new Money(5, "JPY")));
    }

    @Test
    @Check(
            id = "P2",
            title = "Amounts are split without loss",
            hint = "Round each part down, and then distribute the remainder one unit at a time.",
            hintFor = "split")
    void split(PaymentSolution solution) {
        split(solution, 100, List.of(1, 1, 1), List.of(34L, 33L, 33L));
        split(solution, 100, List.of(3, 0, 4), List.of(43L, 0L, 57L));
        split(solution, 5, List.of(1, 1, 2), List.of(1L, 1L, 3L));
    }

    private static void split(PaymentSolution solution, long total, List<Integer> weights, List<Long> expected) {
        List<Long> parts = Returned.list("A split", Money.class, solution.money().split(new Money(total, "USD"),
                weights)).stream().map(Money::minor).toList();
        Require.equal("split", "The result of split()", total + " minor units split by " + weights, expected, parts);
    }

    @Test
    @Check(
            id = "P3",
            title = "An unbalanced entry is rejected",
            hint = "The legs of each currency must sum to zero separately.",
            hintFor = "refusal")
    void unbalanced(PaymentSolution solution) {
        Ledger ledger = solution.ledger();
        Refusal.of("An entry of 10 and -9", () -> ledger.post(new JournalEntry("e1",
                List.of(new Leg("buyer:b", 10, "USD"), new Leg("seller:s", -9, "USD")), 0)));
        Require.equal("ledger", "The number of entries after a refusal", 0, ledger.entries().size());
    }

    @Test
    @Check(id = "P4", title = "Checkouts of one and three orders are paid")
    void happy(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).events(NO_EVENTS).open();
            shop.pay(checkout("c1", Cards.GOOD, 1));
            shop.pay(checkout("c2", Cards.GOOD, 3));
            shop.pay(checkout("c3", Cards.DECLINED, 1));
            shop.settle(60_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
            shop.audit().requireStatus("c2_2", OrderStatus.SUCCESS);
            shop.audit().requireStatus("c3_0", OrderStatus.FAILED);
            Require.equal("reason", "The reason of a declined order", Cards.CODE, shop.audit().view("c3_0").reason());
        });
    }

    @Test
    @Check(id = "P5", title = "A repeated request is not charged again", schedules = 2)
    void repeated(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).instances(2).open();
            shop.pay(checkout("c1", Cards.GOOD, 2));
            shop.pay(checkout("c1", Cards.GOOD, 2)); // a double click, which reaches the other instance
            shop.runFor(3_000);
            shop.pay(checkout("c1", Cards.GOOD, 2));
            shop.settle(60_000);
            shop.audit().requireStatus("c1_1", OrderStatus.SUCCESS);
            Require.equal("charges", "The number of payments at the provider", 2, shop.psp().payments().size());
            if (schedule.includes("conventions")) {
                requireCheapAndPrompt(plan(solution, schedule).withoutTicks().events(NO_EVENTS).open());
            }
        });
    }

    private static void requireCheapAndPrompt(Shop shop) {
        payWithin(shop, "pay() for one order", 24, 3);
        shop.server(0).tickEvery(1_000);
        shop.runFor(11_000);
        Require.about("c1_0").that("deadline", shop.ledger().committed(Schema.JOURNAL, "pay:c1_0") != null,
                "Without faults, an order with a good card had no journal entry 11 s after pay().");
        shop.server(0).tickEvery(0);
        shop.runFor(2_000);
        payWithin(shop, "A repeated pay() for one finished order", 8, 0);
    }

    private static void payWithin(Shop shop, String what, int maxStatements, int maxProviderCalls) {
        int before = shop.world().calls().size();
        shop.world().await(shop.payAt(0, checkout("c1", Cards.GOOD, 1)), 60_000);
        long provider = shop.world().calls().stream().skip(before).filter(call -> call.port().equals("psp")).count();
        long statements = shop.world().calls().size() - provider - before;
        Require.that("cost", statements <= maxStatements && provider <= maxProviderCalls,
                "pay made more calls than the contract allows.",
                what + " may make " + maxStatements + " database calls and " + maxProviderCalls
                        + " provider calls, but made " + statements + " and " + provider + ".");
    }

    @Test
    @Check(id = "P6", title = "The first call of create is lost, refused or late")
    void lostReplies(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            List<Fault> faults = List.of(
                    new Fault.LostReply(), new Fault.LostRequest(), new Fault.Refused(), new Fault.LateEffect(13_000));
            Shop.Plan plan = plan(solution, schedule).events(NO_EVENTS);
            for (int i = 0; i < faults.size(); i++) {
                once(plan, "psp", "create c" + i, faults.get(i));
            }
            Shop shop = plan.open();
            for (int i = 0; i < faults.size(); i++) {
                shop.pay(checkout("c" + i, Cards.GOOD, 1));
            }
            shop.settle(300_000);
            for (int i = 0; i < faults.size(); i++) {
                shop.audit().requireStatus("c" + i + "_0", OrderStatus.SUCCESS);
            }
        });
    }

    @Test
    @Check(id = "P7", title = "The process crashes after each write, and tick finishes the order")
    void crashes(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop withoutCrash = crashPlan(solution, schedule).open();
            withoutCrash.pay(checkout("c1", Cards.GOOD, 1));
            withoutCrash.runFor(3_000);
            withoutCrash.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
            for (PortCall write : withoutCrash.world().calls().stream().filter(PaymentTest::isWrite).toList()) {
                Fault crash = new Fault.CrashAfter();
                Shop.Plan plan = crashPlan(solution, schedule);
                plan.trouble().whenever(call -> call.number() == write.number(), crash);
                try {
                    schedule.trial().runCase(() -> {
                        Shop shop = plan.open();
                        shop.pay(checkout("c1", Cards.GOOD, 1));
                        shop.settle(300_000);
                    });
                } catch (Violation violation) {
                    throw violation.during(Fault.kinds(List.of(crash)), crash.inWords(write));
                }
            }
        });
    }

    /** The client never retries and no event arrives, so only tick can resume the work. */
    private static Shop.Plan crashPlan(PaymentSolution solution, Schedule schedule) {
        return plan(solution, schedule).config(settings(290)).tries(1).events(NO_EVENTS);
    }

    private static boolean isWrite(PortCall call) {
        return Stream.of("create", "tx commit", "transact", "insert", "put", "replace", "delete")
                .anyMatch(call.operation()::startsWith);
    }

    @Test
    @Check(
            id = "P8",
            title = "A signed event is accepted, and a forged or stale one is rejected",
            hint = "The signature is the HMAC of the timestamp, a dot and the body. Take the secret and the tolerance"
                    + " from PaymentConfig.",
            hintFor = "webhook")
    void webhook(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).config(settings(290)).events(NO_EVENTS).open();
            shop.pay(checkout("c1", Cards.SLOW, 1));
            shop.runFor(3_000);
            shop.audit().requireStatus("c1_0", OrderStatus.PENDING);
            long now = shop.clockMillis(0);
            String body = event(shop, WebhookEvent.CAPTURED, "c1_0");
            Require.equal("webhook", "webhook's reply to an event with a wrong signature", WebhookReply.BAD_SIGNATURE,
                    send(shop, now, shop.signature(now, body + " "), body));
            Require.equal("webhook", "With a tolerance of 60 s, webhook's reply to an event that is 90 s old",
                    WebhookReply.BAD_SIGNATURE, send(shop, now - 90_000, shop.signature(now - 90_000, body), body));
            Require.equal("webhook", "webhook's reply to a fresh event with the right signature", WebhookReply.OK,
                    send(shop, now, shop.signature(now, body), body));
            shop.settle(60_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
        });
    }

    private static String event(Shop shop, String type, String orderId) {
        String paymentId = shop.psp().payments(orderId).stream().map(PspPayment::id).findFirst().orElse("none");
        return new WebhookEvent(type + orderId, type, orderId, paymentId, 1_250, "USD").body();
    }

    private static WebhookReply send(Shop shop, long timestampMillis, String signature, String body) {
        return shop.world().await(shop.webhook(0, timestampMillis, signature, body), 60_000);
    }

    @Test
    @Check(id = "P9", title = "The provider is unavailable for 40 seconds")
    void outage(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).open();
            shop.psp().isDown(0, 40_000);
            shop.pay(checkout("c1", Cards.GOOD, 1));
            shop.settle(300_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
        });
    }

    @Test
    @Check(id = "P10", title = "One payout succeeds, and the bank rejects another")
    void payout(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).open();
            shop.fund("s1", TEN);
            shop.payout("p1", "s1", "bank", new Money(600, "USD"));
            shop.runFor(2_000);
            shop.payout("p2", "s1", Cards.NO_ACCOUNT, new Money(400, "USD"));
            shop.runFor(4_000);
            // The first answer may be IN_PROGRESS, so both are asked for again.
            var paid = shop.payout("p1", "s1", "bank", new Money(600, "USD"));
            var refused = shop.payout("p2", "s1", Cards.NO_ACCOUNT, new Money(400, "USD"));
            var tooMuch = shop.payout("p3", "s1", "bank", new Money(401, "USD"));
            shop.settle(60_000);
            Require.equal("payout", "The result of a valid payout", PayoutStatus.PAID, paid.answer().orElse(null));
            Require.equal("payout", "The result of a payout that the bank refuses", PayoutStatus.FAILED,
                    refused.answer()
                    .orElse(null));
            Require.equal(
                    "payout",
                    "The result of a payout above the wallet's balance",
                    PayoutStatus.INSUFFICIENT_FUNDS,
                    tooMuch.answer().orElse(null));
            Money left = shop.world().await(
                    shop.server(0).request("balance", service -> service.balance("s1", "USD")), 60_000);
            Require.equal("balance", "balance() after 6.00 of 10.00 USD were paid out", new Money(400, "USD"), left);
        });
    }

    @Test
    @Check(
            id = "P11",
            title = "A settlement file of four lines",
            hint = "Find the good lines first, then the charged payments, and compare them with the orders. Sort the"
                    + " items as Reconciliation says.",
            hintFor = "findings")
    void settlement(PaymentSolution solution) {
        Reconciliation found = solution.reconciler().reconcile(
                List.of(charge("o1", OrderStatus.SUCCESS), charge("o2", OrderStatus.FAILED),
                        charge("o3", OrderStatus.EXECUTING)),
                List.of(line("l1", "pay_1", "o1"), line("l2", "pay_2", "o2"), line("l3", "pay_3", "o1"),
                        line("l4", "pay_4", "o9")), 100);
        Require.equal(
                "findings",
                "The list of items that reconcile returned",
                List.of(new Reconciliation.Item("o1", "pay_1", Finding.MATCHED, 0),
                        new Reconciliation.Item("o1", "pay_3", Finding.DUPLICATE_CHARGE, 0),
                        new Reconciliation.Item("o2", "pay_2", Finding.REFUND_DUE, 0),
                        new Reconciliation.Item("o3", "", Finding.CONFIRM_UNPAID, 0),
                        new Reconciliation.Item("o9", "pay_4", Finding.UNKNOWN_REFERENCE, 0)),
                found == null ? null : found.items());
        Require.equal("net", "The map netByCurrency", Map.of("USD", 3_880L), found.netByCurrency());
    }

    private static OurCharge charge(String order, OrderStatus status) {
        return new OurCharge(order, status, TEN, 50);
    }

    private static SettlementLine line(String line, String payment, String reference) {
        return new SettlementLine(line, payment, reference, SettlementLine.Type.CHARGE, TEN, new Money(30, "USD"),
                new Money(970, "USD"), 10);
    }

    @Test
    @Check(
            id = "P12",
            title = "Every capacity question has an answer",
            hint = "The tests of part Q check whether the answers are right.",
            hintFor = "estimate")
    void estimates(PaymentSolution solution) {
        Estimates estimates = solution.estimates();
        requirePositive("paymentsPerSecond()", estimates.paymentsPerSecond());
        requirePositive("callsInFlightAtPeak()", estimates.callsInFlightAtPeak());
        requirePositive("journalGigabytesPerYear()", estimates.journalGigabytesPerYear());
        requirePositive("secondsBeforeGivingUp()", estimates.secondsBeforeGivingUp());
    }

    private static void requirePositive(String method, double answer) {
        Require.that("estimate", answer > 0, "A capacity estimate is not a positive number.",
                method + " must return a positive number, but returned " + answer + ".");
    }

    @Test
    @Check(id = "P13", title = "A fee is rounded down")
    void fee(PaymentSolution solution) {
        MoneyChecks.fee(solution.money(), 10_000, 290);
        MoneyChecks.fee(solution.money(), 99, 150);
        MoneyChecks.fee(solution.money(), 199, 290);
        MoneyChecks.fee(solution.money(), 10, 150);
        MoneyChecks.fee(solution.money(), 1_000_000_000_000_000L, 9_500);
    }

    @Test
    @Check(id = "P14", title = "An entry is posted once, and can be reversed")
    void books(PaymentSolution solution) {
        Ledger ledger = solution.ledger();
        JournalEntry sale =
                new JournalEntry("e1", List.of(new Leg("buyer:b", 10, "USD"), new Leg("seller:s", -10, "USD")), 1);
        Require.equal("ledger", "The result of post() for a new entry", Posted.POSTED, ledger.post(sale));
        Require.equal("ledger", "The result of post() for the same entry", Posted.ALREADY_POSTED, ledger.post(sale));
        Require.equal("ledger", "balance() after one credit of 10", -10L, ledger.balance("seller:s", "USD"));
        Require.equal("ledger", "trialBalance() after one entry", Map.of("buyer:b", 10L, "seller:s", -10L),
                LedgerChecks.trial(ledger, "USD"));
        JournalEntry reversal =
                new JournalEntry("e2", List.of(new Leg("buyer:b", -10, "USD"), new Leg("seller:s", 10, "USD")), 2);
        Require.equal("ledger", "The result of reversal()", reversal, ledger.reversal("e1", "e2", 2));
        ledger.post(reversal);
        Require.equal("ledger", "trialBalance() after the reversal", Map.of(), LedgerChecks.trial(ledger, "USD"));
        Require.equal("ledger", "The result of entries()", List.of(sale, reversal), LedgerChecks.entries(ledger));
        LedgerChecks.refused(ledger, "another entry with a known id", IllegalStateException.class, new JournalEntry("e1", reversal.legs(), 3));
        Leg largest = new Leg("buyer:b", Long.MAX_VALUE, "USD");
        LedgerChecks.refused(ledger, "an entry whose sum overflows", IllegalArgumentException.class, new JournalEntry("e3", List.of(largest, largest), 3));
        Refusal.of("reversal() of an unknown entry", () -> ledger.reversal("unknown", "e3", 3));
        LedgerChecks.requireProtected(ledger);
    }

    @Test
    @Check(
            id = "P15",
            title = "A checkout id or an order id cannot be used for another request",
            hint = "Insert the checkout and its orders in one transaction, and check whether each row already existed."
                    + " A rejected request must store nothing.",
            hintFor = {"name", "order"})
    void reused(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).instances(2).open();
            PaymentRequest first = checkout("c1", Cards.GOOD, 1);
            shop.world().await(shop.payAt(0, first), 60_000);
            PaymentRequest otherBuyer = new PaymentRequest("c1", "other", Cards.GOOD, first.orders());
            Require.equal("name", "pay's reply to a known checkout id with another buyer",
                    new PayReply.Rejected(PayReply.Code.KEY_REUSED),
                    shop.world().await(shop.payAt(1, otherBuyer), 60_000));
            PaymentRequest sameOrder = new PaymentRequest("c2", "buyer", Cards.GOOD, first.orders());
            Require.equal("order", "pay's reply to a new checkout with an order of another checkout",
                    new PayReply.Rejected(PayReply.Code.ORDER_EXISTS),
                    shop.world().await(shop.payAt(1, sameOrder), 60_000));
            PayReply reply = shop.world().await(shop.payAt(0, checkout("c2", Cards.GOOD, 1)), 60_000);
            Require.that("order", reply instanceof PayReply.Accepted,
                    "pay must accept a checkout id that only a rejected request has used.",
                    "pay must accept the checkout id c2, which only a rejected request has used, but returned " + reply
                            + ".");
        });
    }

    @Test
    @Check(id = "P16", title = "The fee follows the setting feeBps, and a leg of zero is left out")
    void feeLegs(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int feeBps : new int[] {150, 10_000}) {
                Shop shop = plan(solution, schedule).config(settings(feeBps)).open();
                // At 1.5 %, the fee of the second order is rounded down to 0. At 100 %, the seller gets 0.
                shop.pay(new PaymentRequest("c1", "buyer", Cards.GOOD,
                        List.of(new OrderSpec("o2", "s1", "7.77", "EUR"), new OrderSpec("o1", "s1", "20", "JPY"))));
                shop.settle(60_000);
                shop.audit().requireStatus("o1", OrderStatus.SUCCESS);
            }
        });
    }

    @Test
    @Check(id = "P17", title = "The response to a commit is lost, or the database fails right after a charge")
    void lostCommit(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule).config(settings(290));
            once(plan, "payments", "tx commit", new Fault.LostReply());
            once(plan, "ledger", "tx commit", new Fault.LostReply());
            Shop shop = plan.open();
            shop.pay(checkout("c1", Cards.GOOD, 1));
            shop.settle(300_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);

            Shop.Plan failing = plan(solution, schedule).events(new Webhooks.Manner(3_000, 3_000, 1));
            Shop charged = failing.open();
            charged.pay(checkout("c1", Cards.GOOD, 1));
            charged.world().runUntil(() -> !charged.psp().payments().isEmpty(), 60_000);
            once(failing, "payments", "tx commit", new Fault.Refused());
            charged.settle(300_000);
            charged.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
        });
    }

    @Test
    @Check(id = "P18", title = "A late or repeated event does not change a final status")
    void lateEvents(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).open();
            shop.pay(checkout("c1", Cards.SLOW, 1));
            shop.pay(checkout("c2", Cards.SLOW_DECLINED, 1));
            shop.settle(60_000);
            long now = shop.clockMillis(0);
            for (String body : List.of(
                    event(shop, WebhookEvent.CAPTURED, "c1_0"),
                    event(shop, WebhookEvent.PROCESSING, "c1_0"),
                    event(shop, WebhookEvent.PROCESSING, "c2_0"))) {
                Require.equal("webhook", "webhook's reply to a late event", WebhookReply.OK,
                        send(shop, now, shop.signature(now, body), body));
            }
            shop.settle(60_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
            shop.audit().requireStatus("c2_0", OrderStatus.FAILED);
        });
    }

    @Test
    @Check(id = "P19", title = "One buyer pays on the provider's page, and another is charged too much")
    void pending(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).open();
            shop.pay(checkout("c1", Cards.PAGE, 1));
            shop.pay(checkout("c2", Cards.TOO_MUCH, 1));
            shop.runFor(3_000);
            shop.audit().requireStatus("c1_0", OrderStatus.PENDING);
            Require.equal("redirect", "The redirectUrl of an order that waits for the buyer",
                    shop.psp().payments("c1_0").stream().map(PspPayment::redirectUrl).findFirst().orElse(null),
                    shop.audit().view("c1_0").redirectUrl());
            shop.settle(60_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
            shop.audit().requireStatus("c2_0", OrderStatus.NEEDS_REVIEW);
            Require.equal("redirect", "The redirectUrl of a paid order", "", shop.audit().view("c1_0").redirectUrl());
        });
    }

    @Test
    @Check(id = "P20", title = "An order is retried with backoff, and given up after maxAttempts")
    void givenUp(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule).config(settings(290));
            plan.trouble().whenever(call -> call.operation().startsWith("create"), new Fault.Refused());
            Shop shop = plan.open();
            shop.pay(checkout("c1", Cards.GOOD, 1));
            shop.runFor(30_000);
            List<Long> times = shop.psp().asked().stream().map(SimulatedPsp.Asked::atMillis).toList();
            Backoff.require(times, shop.config(), 0, "was refused");
            shop.settle(60_000);
            Require.equal("tries", "With maxAttempts = 4, the number of create calls", 4, shop.audit().creates("c1_0"));
            shop.audit().requireStatus("c1_0", OrderStatus.NEEDS_REVIEW);
            shop.requireCheapTick();
            if (schedule.includes("letter")) {
                DeadLetter letter = shop.log().entries(Schema.DLQ, 0).getFirst().value();
                Require.that("letters", letter.attempts() == 4 && letter.lastError() != null,
                        "A dead letter had the wrong number of attempts, or a null lastError.",
                        "After 4 attempts, the dead letter must have attempts = 4 and a lastError, but it is " + letter + ".");
            }
        });
    }

    @Test
    @Check(id = "P21", title = "A charge is retried after the provider has forgotten its key")
    void forgottenCharge(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule).events(NO_EVENTS);
            once(plan, "psp", "create", new Fault.LostReply());
            Shop shop = plan.open();
            shop.pay(checkout("c1", Cards.GOOD, 1));
            crashForADay(shop);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
        });
    }

    @Test
    @Check(id = "P22", title = "A payout with the name of an order is retried after a day")
    void forgottenTransfer(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule);
            once(plan, "psp", "transfer", new Fault.LostReply());
            Shop shop = plan.open();
            shop.pay(checkout("c1", Cards.GOOD, 1));
            shop.settle(60_000);
            shop.payout("c1_0", "s0", "bank", TEN);
            crashForADay(shop);
            Require.equal("payout", "The result of a repeated payout that the bank has paid", PayoutStatus.PAID,
                    shop.world().await(shop.payoutAt(0, "c1_0", "s0", "bank", TEN), 60_000));
        });
    }

    @Test
    @Check(
            id = "P23",
            title = "One instance pays out from a wallet while another credits it",
            hint = "A wallet can change between your read and your write. Lock it before you read its balance.",
            hintFor = "I2")
    void sharedWallet(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule).instances(2);
            once(plan, "ledger", "tx put wallet", new Fault.Pause(1_500));
            Shop shop = plan.open();
            shop.fund("s0", TEN);
            shop.payAt(0, checkout("c1", Cards.GOOD, 1));
            shop.world().runFor(500);
            shop.tick(0);
            shop.world().runFor(500);
            shop.payoutAt(1, "p1", "s0", "bank", new Money(700, "USD"));
            shop.runFor(3_000);
            shop.settle(300_000);
        });
    }

    @Test
    @Check(id = "P26", title = "An event arrives while pay is recording the provider's response")
    void eventDuringResponse(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule).instances(2).eventsTo(1);
            Shop shop = plan.open();
            // Instance a pauses before its second call after create, which usually follows its read of the order.
            int[] calls = {0};
            plan.trouble().whenever(
                    call -> call.instance().equals("a") && !shop.psp().payments().isEmpty() && ++calls[0] == 2,
                    new Fault.Pause(4_000));
            shop.runFor(300);
            shop.payAt(0, checkout("c1", Cards.SLOW, 1));
            shop.runFor(10_000);
            shop.settle(60_000);
            shop.audit().requireStatus("c1_0", OrderStatus.SUCCESS);
        });
    }

    @Test
    @Check(id = "P27", title = "Two payouts race for a wallet that covers only one")
    void rivalPayouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = plan(solution, schedule).instances(2).open();
            shop.fund("s1", new Money(1_600, "USD"));
            shop.payout("p1", "s1", "bank", TEN);
            shop.payout("p2", "s1", "bank", TEN);
            shop.settle(60_000);
            Require.equal("payouts", "After two payouts of 10.00 from a wallet with 16.00, the number of transfers", 1,
                    shop.psp().transfers().size());
        });
    }

    @Test
    @Check(id = "P28", title = "A payout is retried with backoff, and finished payouts leave no work")
    void payoutBackoff(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule);
            plan.trouble().whenever(call -> call.operation().startsWith("transfer") && plan.now() < 12_000, new Fault.Refused());
            Shop shop = plan.open();
            shop.fund("s1", TEN);
            shop.payout("p0", "s1", "bank", new Money(100, "USD"));
            shop.settle(60_000);
            Backoff.require(shop.psp().asked().stream().map(SimulatedPsp.Asked::atMillis).toList(), shop.config(), 0, "was refused");
            for (int i = 1; i <= 3; i++) {
                shop.payout("p" + i, "s1", Cards.NO_ACCOUNT, new Money(100, "USD"));
            }
            shop.runFor(shop.config().leaseMillis());
            shop.settle(60_000);
            shop.requireCheapTick();
        });
    }

    @Test
    @Check(id = "P29", title = "A refunded charge and a bad line count as no charge")
    void refundsAndBadLines(PaymentSolution solution) {
        Money fee = new Money(30, "USD");
        Reconciliation found = solution.reconciler().reconcile(
                List.of(charge("o1", OrderStatus.FAILED), charge("o2", OrderStatus.SUCCESS)),
                List.of(
                        line("l1", "pay_1", "o1"),
                        new SettlementLine("l2", "pay_1", "o1", SettlementLine.Type.REFUND, TEN, fee, TEN.minus(fee), 20),
                        new SettlementLine("l3", "pay_2", "o2", SettlementLine.Type.CHARGE, TEN, fee, TEN, 10)),
                100);
        Require.equal(
                "findings",
                "With o1 FAILED and fully refunded, and a wrong net in the only line of o2, the list of items",
                List.of(new Reconciliation.Item("o2", "pay_2", Finding.BAD_LINE, 0),
                        new Reconciliation.Item("o2", "", Finding.MISSING_AT_PSP, 0)),
                found == null ? null : found.items());
    }

    /** The gateway crashes while it waits for the provider's response, and restarts 25 hours later. */
    private static void crashForADay(Shop shop) {
        shop.world().runFor(3_000);
        shop.crashAll(DAY_AND_AN_HOUR_MILLIS);
        shop.world().runFor(DAY_AND_AN_HOUR_MILLIS + 1_000);
        shop.settle(300_000);
    }
}
