package dev.assay.labs.payment.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: a gateway of two instances, and buyers who ask again until they get an answer. */
public final class Plays implements Playground<PaymentSolution> {
    @Override
    public void open(PaymentSolution solution, Schedule schedule, ClientMoves clients) {
        Shop shop = new Shop.Plan(solution, solution.money(), schedule).instances(2).open();
        shop.fund("seller", new Money(1_500, "USD"));
        shop.runFor(500); // between two ticks
        clients.request("pay c1", () -> shop.pay(checkout("c1", Cards.GOOD)));
        clients.request("pay c2 with a slow card", () -> shop.pay(checkout("c2", Cards.SLOW)));
        clients.request("pay c3 with a declined card", () -> shop.pay(checkout("c3", Cards.DECLINED)));
        clients.request("pay c4 on the page of the provider", () -> shop.pay(checkout("c4", Cards.PAGE)));
        clients.request("pay c5 with a card that captures too much", () -> shop.pay(checkout("c5", Cards.TOO_MUCH)));
        Money amount = new Money(1_000, "USD");
        clients.request("payout p1", () -> shop.payout("p1", "seller", "bank", amount));
        clients.request("payout p2 to a slow bank", () -> shop.payout("p2", "seller", Cards.SLOW_ACCOUNT, amount));
        clients.request("payout p3 that the bank refuses", () -> shop.payout("p3", "seller", Cards.NO_ACCOUNT, amount));
        clients.check("charges and books are right", () -> shop.settle(600_000));
    }

    private static PaymentRequest checkout(String id, String card) {
        return new PaymentRequest(id, "buyer", card, List.of(new OrderSpec(id + "_0", "seller", "12.5", "USD")));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("a", "gateway", "b", "gateway", "pay c1", "pay checkout c1");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("double-click", "One checkout arrives at two instances", """
                        # A buyer pays.
                        ask pay c1
                        # The buyer clicks again, and that request goes to the other instance.
                        ask pay c1
                        # The instances take turns.
                        next
                        next
                        # Only one of them can have stored the checkout.
                        run 400
                        # The card is charged once.
                        check charges and books are right
                        """),
                new PreparedPlay("lost-answer", "The provider charges, and its response is lost", """
                        # A buyer pays.
                        ask pay c1
                        # The gateway is about to call the provider.
                        until * psp create
                        # The card is charged. To the gateway it looks like a call that never arrived.
                        lose-answer * psp create
                        # The gateway must find out what happened, and must not charge again.
                        check charges and books are right
                        """),
                new PreparedPlay("dies-before-booking", "A crash between the charge and the ledger entry", """
                        # A buyer pays.
                        ask pay c1
                        # The card is charged, but the ledger is in another database.
                        until * ledger
                        # The process crashes.
                        die-before * ledger
                        # The seller still gets the money, once.
                        check charges and books are right
                        """));
    }
}
