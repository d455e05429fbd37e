package dev.assay.labs.payment.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.TxAborted;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentService;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Request;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Unfinished work that comes after a full page of finished work, whatever page size the solution has chosen. */
@Part(id = Part.STRESS, title = "Stress")
final class FullPages {
    private static final int MAX_FILLED_ROWS = 10_000;
    /** Later orders are declined, because booking them all would take thousands of ticks. */
    private static final int MAX_BOOKED_ORDERS = 2_000;

    private static final int ORDERS_PER_CHECKOUT = 10;
    private static final Money CENT = new Money(1, "USD");
    private static final String HINT = "Finished work fills any page sooner or later. Scan a table that contains only"
            + " unfinished work, and delete each row when its work is done.";

    @Test
    @Check(
            id = "X21",
            title = "An order is retried and booked behind a full page of finished orders",
            hint = HINT,
            hintFor = "I5")
    void orders(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule);
            Shop shop = plan.open();
            int rows = largestPage(shop);
            for (int i = 0; i < rows; i += ORDERS_PER_CHECKOUT) {
                List<String> ids = IntStream.range(i, i + ORDERS_PER_CHECKOUT)
                        .mapToObj(n -> "o" + n)
                        .toList();
                boolean isBooked = i < MAX_BOOKED_ORDERS;
                PaymentRequest sale = Inputs.sale("c" + i, isBooked ? Cards.GOOD : Cards.DECLINED, ids);
                call(shop, "pay " + sale.checkoutId(), service -> service.pay(sale));
                for (int tick = 0; isBooked && tick < ids.size() && !has(shop, "pay:" + ids.getLast()); tick++) {
                    finish(shop, shop.tick(0));
                }
            }
            failOnce(plan);
            call(shop, "pay z", service -> service.pay(Inputs.sale("z", Cards.GOOD, List.of("z"))));
            Require.about("z")
                    .that(
                            "I5",
                            isPosted(shop, "pay:z"),
                            "tick did not retry and book an order that came after many finished ones.",
                            "The order z came after " + rows
                                    + " finished ones, and its first attempt failed. Five minutes later, it was not booked.");
        });
    }

    @Test
    @Check(
            id = "X22",
            title = "A payout is retried behind a full page of finished payouts",
            hint = HINT,
            hintFor = "I6")
    void payouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop.Plan plan = plan(solution, schedule);
            Shop shop = plan.open();
            shop.fund("s0", new Money(MAX_FILLED_ROWS + 1, "USD"));
            int rows = largestPage(shop);
            for (int i = 0; i < rows; i++) {
                String id = "p" + i;
                call(shop, "payout " + id, service -> service.payout(id, "s0", "account", CENT));
                if (!has(shop, "settle:" + id)) {
                    finish(shop, shop.tick(0));
                }
            }
            failOnce(plan);
            call(shop, "payout z", service -> service.payout("z", "s0", "account", CENT));
            Require.about("z")
                    .that(
                            "I6",
                            isPosted(shop, "settle:z"),
                            "tick did not retry a payout that came after many finished ones, so its money stayed in transit.",
                            "The payout z came after " + rows
                                    + " finished ones, and its first attempt failed. Five minutes later, it was not settled.");
        });
    }

    private static Shop.Plan plan(PaymentSolution solution, Schedule schedule) {
        return new Shop.Plan(solution, solution.money(), schedule).bank(new Cards(schedule, 1, 2));
    }

    /** Makes the provider refuse the next attempt. */
    private static void failOnce(Shop.Plan plan) {
        int[] attempts = {0};
        plan.trouble()
                .whenever(
                        call -> call.operation().matches("(create|transfer) .*") && attempts[0]++ == 0,
                        new Fault.Refused());
    }

    /** Returns the largest page that ticks ask for, and stops them. */
    private static int largestPage(Shop shop) {
        shop.world().runFor(10_000);
        shop.server(0).tickEvery(0);
        return Math.max(
                shop.payments().maxScanLimit(MAX_FILLED_ROWS), shop.ledger().maxScanLimit(MAX_FILLED_ROWS));
    }

    /** Makes a request, and repeats it if it loses a race. It bypasses the audit, which is too slow for thousands. */
    private static void call(Shop shop, String what, Function<PaymentService, ?> body) {
        for (int attempt = 0; attempt < 10; attempt++) {
            Request<?> request = shop.server(0).request(what, body);
            finish(shop, request);
            if (!(request.failure() instanceof TxAborted)) {
                return;
            }
            shop.world().runFor(500);
        }
    }

    private static void finish(Shop shop, Request<?> request) {
        shop.world().runUntilPure(() -> request.state() != Request.State.RUNNING, 300_000);
    }

    /** Starts the ticks again, and waits up to five minutes for an entry of the journal. */
    private static boolean isPosted(Shop shop, String entryId) {
        shop.server(0).tickEvery(1_000);
        shop.world().runUntil(() -> has(shop, entryId), 60_000);
        shop.server(0).tickEvery(10_000); // a stuck gateway would otherwise exceed its budget on the large page
        return shop.world().runUntil(() -> has(shop, entryId), 240_000);
    }

    private static boolean has(Shop shop, String entryId) {
        return shop.ledger().committed(Schema.JOURNAL, entryId) != null;
    }
}
