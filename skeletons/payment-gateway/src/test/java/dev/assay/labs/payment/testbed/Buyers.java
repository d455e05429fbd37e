package dev.assay.labs.payment.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends the checkouts of a {@link History}, and checks that all their replies agree with what was stored. */
final class Buyers {
    private final Shop shop;
    private final Map<PaymentRequest, List<Request<PayReply>>> sent = new LinkedHashMap<>();

    Buyers(Shop shop) {
        this.shop = shop;
    }

    Request<PayReply> pay(int instance, PaymentRequest checkout) {
        sent.forEach((other, tries) -> {
            if (History.isRunning(tries.getLast())) {
                Situation.REPEATED_CHECKOUT.reachedIf(other.equals(checkout));
                Situation.RIVAL_CHECKOUT.reachedIf(conflict(other, checkout));
            }
        });
        Request<PayReply> request = shop.payAt(instance, checkout);
        sent.computeIfAbsent(checkout, _ -> new ArrayList<>()).add(request);
        return request;
    }

    List<String> orderIds() {
        return sent.keySet().stream()
                .flatMap(one -> orderIds(one).stream())
                .distinct()
                .toList();
    }

    private static List<String> orderIds(PaymentRequest checkout) {
        return checkout.orders().stream().map(OrderSpec::orderId).toList();
    }

    private static boolean conflict(PaymentRequest one, PaymentRequest other) {
        return !one.equals(other)
                && (one.checkoutId().equals(other.checkoutId())
                        || !Collections.disjoint(orderIds(one), orderIds(other)));
    }

    private List<PaymentRequest> answered(Class<? extends PayReply> reply) {
        return sent.keySet().stream()
                .filter(one -> sent.get(one).stream()
                        .anyMatch(request -> request.isAnswered() && reply.isInstance(request.result())))
                .toList();
    }

    /** Repeats conflicting requests, because only a reply tells which of them was stored. */
    void resolveConflicts() {
        for (PaymentRequest checkout : sent.keySet()) {
            if (sent.keySet().stream().anyMatch(other -> conflict(checkout, other))) {
                shop.await(pay(0, checkout));
            }
        }
    }

    void readBack(int instance) {
        List<PaymentRequest> accepted = answered(PayReply.Accepted.class);
        for (PaymentRequest checkout : accepted) {
            shop.await(pay(instance, checkout));
            Require.that(
                    "order",
                    accepted.stream().noneMatch(other -> conflict(checkout, other)),
                    "Two checkouts that share an id were both accepted.",
                    "Checkout " + checkout.checkoutId() + " and another with one of its ids were both accepted.");
        }
        for (PaymentRequest checkout : answered(PayReply.Rejected.class)) {
            Require.about(checkout.checkoutId())
                    .that(
                            "name",
                            accepted.stream().anyMatch(other -> conflict(checkout, other)),
                            "A checkout was rejected although no other stored checkout has any of its ids.",
                            "Checkout " + checkout.checkoutId()
                                    + " was rejected, but no other stored checkout has its ids.");
            for (String id : orderIds(checkout)) {
                Require.about(id, checkout.checkoutId())
                        .that(
                                "order",
                                shop.audit().view(id) == null
                                        || accepted.stream()
                                                .anyMatch(one -> orderIds(one).contains(id)),
                                "An order of a rejected checkout was stored.",
                                "Order " + id + " was stored, but its checkout was rejected.");
            }
        }
        for (String id : orderIds()) {
            OrderView known = shop.audit().view(id);
            OrderView view = shop.await(shop.server(instance).request("status " + id, service -> service.status(id)));
            Require.about(id)
                    .matches(
                            "status",
                            "With no work left, two replies disagreed about the status of an order.",
                            "The status of order " + id,
                            known == null ? null : known.status(),
                            view == null ? null : view.status());
        }
    }
}
