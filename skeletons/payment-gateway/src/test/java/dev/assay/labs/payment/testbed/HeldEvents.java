package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspPayment;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.labs.payment.WebhookReply;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The provider's events in a {@link History}. They wait until the workload delivers them, so they survive outages. */
final class HeldEvents {
    private final Shop shop;
    private final List<WebhookEvent> events = new ArrayList<>();
    private final Set<WebhookEvent> accepted = new HashSet<>();
    private final List<Request<WebhookReply>> forged = new ArrayList<>();
    private long lastSentMillis;

    HeldEvents(Shop shop) {
        this.shop = shop;
        shop.divertEvents(events::add);
    }

    /** Sends the events that were not accepted yet and that the filter selects, newest first. */
    void deliver(int instance, Predicate<WebhookEvent> filter) {
        for (WebhookEvent event : events.reversed()) {
            if (!accepted.contains(event) && filter.test(event)) {
                Request<WebhookReply> request = shop.deliverAt(instance, event);
                lastSentMillis = shop.clockMillis();
                request.whenEnded(() -> {
                    if (request.isAnswered() && request.result() == WebhookReply.OK) {
                        accepted.add(event);
                    }
                });
            }
        }
    }

    /** Sends copies of a real event with the opposite outcome. Their signatures are copied, cut short or too old. */
    void forge(int instance) {
        if (!events.isEmpty()) {
            WebhookEvent real = events.getLast();
            String type = real.type().equals(WebhookEvent.CAPTURED) ? WebhookEvent.DECLINED : WebhookEvent.CAPTURED;
            long time = accepted.contains(real) ? lastSentMillis : shop.clockMillis();
            String body = real.body().replace(real.type(), type);
            long hourAgo = time - 3_600_000;
            forged.add(shop.webhook(instance, time, shop.signature(time, real.body()), body));
            forged.add(shop.webhook(instance, time, shop.signature(time, body).substring(0, 2), body));
            forged.add(shop.webhook(instance, hourAgo, shop.signature(hourAgo, body), body));
        }
    }

    /** Adds a late processing event for each payment. It must change nothing. */
    void addLateProcessing() {
        for (PspPayment payment : shop.psp().payments()) {
            Money amount = shop.audit().amount(payment.reference());
            events.add(new WebhookEvent(
                    "late_" + payment.id(),
                    WebhookEvent.PROCESSING,
                    payment.reference(),
                    payment.id(),
                    amount.minor(),
                    amount.currency()));
        }
    }

    /** The first event that has not had the right effect; null if there is none. */
    Violation complaint() {
        if (forged.stream().anyMatch(one -> one.isAnswered() && !isRefusal(one.result()))) {
            throw Violation.of(
                    "webhook",
                    "webhook() did not return BAD_SIGNATURE for an event with a wrong, incomplete or expired signature.");
        }
        for (WebhookEvent event : events) {
            String id = event.reference();
            OrderView view = shop.audit().view(id);
            boolean decides = !event.type().equals(WebhookEvent.PROCESSING)
                    && new Money(event.minor(), event.currency())
                            .equals(shop.audit().amount(id));
            if (decides && view.status() == OrderStatus.NEEDS_REVIEW) {
                return Violation.of(
                                "I5",
                                "An order is still NEEDS_REVIEW although an event has reported its outcome.",
                                "Order " + id + " is still NEEDS_REVIEW after the event " + event.type() + ".")
                        .about(id)
                        .withHint("A final event also settles an order that was given up, and giving up must not"
                                + " overwrite a final status.");
            }
            String page = shop.psp().payments(id).getFirst().redirectUrl();
            if (view.status() == OrderStatus.PENDING && !view.redirectUrl().equals(page)) {
                return Violation.of(
                                "redirect",
                                "A PENDING order did not have the redirect URL of its payment.",
                                "Order " + id + " must have the redirect URL '" + page + "', but is " + view + ".")
                        .about(id)
                        .withHint("Store the URL that create or find returns, even if an event has already made the"
                                + " order PENDING. A processing event must not erase it.");
            }
        }
        return null;
    }

    private static boolean isRefusal(WebhookReply reply) {
        return reply == WebhookReply.BAD_SIGNATURE || (reply == WebhookReply.RETRY && !Conventions.areEnforced());
    }
}
