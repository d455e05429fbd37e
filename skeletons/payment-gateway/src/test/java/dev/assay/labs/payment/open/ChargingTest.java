package dev.assay.labs.payment.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Webhooks;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests for the early tasks of step B. No order succeeds, so they need no outbox. */
@Part(id = "P", title = "Public tests")
final class ChargingTest {
    private static final long MAX_MILLIS = 300_000;

    private static Shop shop(PaymentSolution solution, Schedule schedule) {
        Webhooks.Manner afterTheTest = new Webhooks.Manner(10 * MAX_MILLIS, 10 * MAX_MILLIS, 1);
        return new Shop.Plan(solution, solution.money(), schedule)
                .events(afterTheTest)
                .open();
    }

    private static OrderSpec order(String id) {
        return new OrderSpec(id, "seller", "12.50", "USD");
    }

    @Test
    @Check(id = "P24", title = "Each order of a checkout reaches the provider")
    void charges(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = shop(solution, schedule);
            shop.pay(new PaymentRequest("c1", "buyer", Cards.STUCK, List.of(order("o1"), order("o2"))));
            shop.world().runUntil(() -> shop.psp().payments().size() >= 2, MAX_MILLIS);
            for (String id : List.of("o1", "o2")) {
                Require.about(id)
                        .matches(
                                "charges",
                                "The provider did not have exactly one payment with an order's amount.",
                                "The list of amounts that the provider has with the reference " + id,
                                List.of(new Money(1_250, "USD")),
                                shop.psp().payments(id).stream()
                                        .map(PspPayment::amount)
                                        .toList());
            }
        });
    }

    @Test
    @Check(id = "P25", title = "The provider's response makes an order FAILED, PENDING or NEEDS_REVIEW")
    void responses(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Shop shop = shop(solution, schedule);
            shop.pay(new PaymentRequest("c1", "buyer", Cards.DECLINED, List.of(order("declined"))));
            shop.pay(new PaymentRequest("c2", "buyer", Cards.STUCK, List.of(order("processing"))));
            shop.pay(new PaymentRequest("c3", "buyer", Cards.TOO_LITTLE, List.of(order("underpaid"))));
            shop.settle(MAX_MILLIS);
            shop.audit().requireStatus("declined", OrderStatus.FAILED);
            shop.audit().requireStatus("processing", OrderStatus.PENDING);
            shop.audit().requireStatus("underpaid", OrderStatus.NEEDS_REVIEW);
        });
    }
}
