package dev.assay.labs.payment.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.DeadLetter;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PayReply;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.Signatures;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.labs.payment.WebhookReply;
import dev.assay.labs.payment.testbed.Audit;
import dev.assay.labs.payment.testbed.Backoff;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.labs.payment.testbed.Trouble;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.Webhooks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The service under random settings, requests and faults. The {@link Audit} watches every run. */
@Part(id = Part.STRESS, title = "Stress")
final class Gateway {
    private static final long OUTAGE_MILLIS = SimulatedPsp.KEY_MILLIS + 3_600_000;

    /** A process that has died is back by then. */
    private static final long RESTART_MILLIS = 8_000;

    private static final List<String> MALFORMED_FIELDS = List.of(
            "currency=usd", "currency=", "currency=%", "currency=ZZZ", "minor=", "minor=5.5", "minor=-5", "minor=0");

    @Test
    @Check(id = "X4", title = "Random requests, one at a time", schedules = 2)
    @GradedIn(
            part = "B",
            rules = {"B", "I3", "I4", "name", "order", "invalid", "reason"})
    @GradedIn(
            part = "C",
            rules = {"webhook", "redirect"})
    @GradedIn(
            part = "D",
            rules = {"D", "tries", "backoff", "letters"})
    @GradedIn(part = "E", others = true)
    void quiet(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            QuietDay day = new QuietDay(solution, schedule);
            if (schedule.isRevised("only valid requests")) {
                day.pay(Inputs.sale("first", Cards.GOOD, List.of("first")));
            } else {
                day.invalidRequests(schedule.stream("invalid"));
            }
            for (int step = 0; step < 36; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    day.step(schedule.stream("step", step), step);
                }
            }
            day.finish();
        });
    }

    @Test
    @Check(id = "X5", title = "Forged, stale and irrelevant events")
    void events(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("events");
            Shop shop = Inputs.plan(solution, schedule, Inputs.config(random))
                    .skew(random.nextInt(2_001))
                    .open();
            shop.pay(new PaymentRequest("c", "buyer", Cards.STUCK, List.of(new OrderSpec("o", "s0", "5", "JPY"))));
            shop.runFor(5_000);
            for (int step = 0; step < 60; step++) {
                if (schedule.choose(8, "event", step) > 0) {
                    sendEvent(shop, schedule.stream("event", step), "e" + step);
                }
            }
            shop.settle(60_000);
            shop.audit().requireStatus("o", OrderStatus.PENDING);
            for (String reference : List.of("unknown", "o")) {
                for (String type : List.of(WebhookEvent.PROCESSING, WebhookEvent.CAPTURED, WebhookEvent.DECLINED)) {
                    if (schedule.includes("malformed " + type + " " + reference)) {
                        sendMalformed(shop, type, reference);
                    }
                }
            }
        });
    }

    /** Checks only the replies, because a gateway may ignore a malformed amount or treat it as a mismatch. */
    private static void sendMalformed(Shop shop, String type, String reference) {
        for (String field : MALFORMED_FIELDS) {
            String name = field.substring(0, field.indexOf('='));
            String body = event("m" + shop.world().nowMillis(), type, reference).replaceFirst(name + "=[^&]*", field);
            long now = shop.clockMillis(0);
            Require.matches(
                    "webhook",
                    "webhook() did not return OK for a correctly signed event with a malformed amount or currency.",
                    "The answer to the correctly signed event '" + body + "'",
                    WebhookReply.OK,
                    shop.world().await(shop.webhook(0, now, shop.signature(now, body), body), 60_000));
            shop.world().runFor(100);
        }
    }

    /** Sends an event that must not change the pending order o: it is either not authentic or says nothing new. */
    private static void sendEvent(Shop shop, RandomStream random, String id) {
        long tolerance = shop.config().webhookToleranceMillis();
        int flaw = random.nextInt(4);
        long distance = flaw == 0
                ? tolerance + Draw.scaled(random, 1, OUTAGE_MILLIS)
                : tolerance - Draw.scaled(random, 0, tolerance);
        long age = random.chance(500) ? distance : -distance;
        long time = shop.clockMillis(0) - age;
        String body = flaw <= 1
                ? event(id, WebhookEvent.CAPTURED, "o")
                : Draw.oneOf(
                        random,
                        event(id, WebhookEvent.PROCESSING, "o"),
                        event(id, "payment.disputed", "o"),
                        event(id, WebhookEvent.CAPTURED, Draw.oneOf(random, "unknown", "", "x".repeat(300))),
                        Draw.text(random, "id=&%", random.nextInt(9)));
        String right = shop.signature(time, body);
        String signature = flaw != 1
                ? right
                : Draw.oneOf(
                        random,
                        null,
                        right.substring(0, random.nextInt(64)),
                        right + "0",
                        shop.signature(time + 1, body),
                        shop.signature(time, body + "0"),
                        Signatures.hmacHex("another key", time + "." + body));
        Request<WebhookReply> request = shop.webhook(0, time, signature, body);
        shop.world().runUntil(() -> request.state() != Request.State.RUNNING, 60_000);
        String what = "With a tolerance of " + tolerance + " ms, the answer to the event '" + body + "', " + age
                + " ms old and with " + (flaw == 1 ? "a wrong" : "the right") + " signature,";
        Require.matches(
                "webhook",
                flaw <= 1
                        ? "webhook() did not return BAD_SIGNATURE for an event with a wrong signature or a time"
                                + " outside the tolerance."
                        : "webhook() did not return OK for a correctly signed event within the tolerance, even if it"
                                + " is irrelevant.",
                what,
                flaw <= 1 ? WebhookReply.BAD_SIGNATURE : WebhookReply.OK,
                Shop.answer(request));
    }

    private static String event(String id, String type, String reference) {
        return new WebhookEvent(id, type, reference, "pay_0", 5, "JPY").body();
    }

    @Test
    @Check(id = "X6", title = "A provider that never answers", schedules = 6)
    @GradedIn(
            part = "B",
            rules = {"B", "I3", "I4", "name", "order", "invalid", "reason"})
    @GradedIn(part = "D", others = true)
    @GradedIn(
            part = "E",
            rules = {"I1", "I2", "I6"})
    void retries(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            AtomicReference<String> part = new AtomicReference<>("D");
            WorkloadPart.run(part::get, () -> retry(solution, schedule, part, false));
        });
    }

    @Test
    @Check(id = "X9", title = "Invalid requests, and more than 64 attempts")
    void extremes(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            new QuietDay(solution, schedule).invalidRequests(schedule.stream("invalid"));
            retry(solution, schedule, new AtomicReference<>(), true);
        });
    }

    /** Retries one order or one payout, and sets {@code part} to the part that this exercises. */
    private static void retry(
            PaymentSolution solution, Schedule schedule, AtomicReference<String> part, boolean isExtreme) {
        RandomStream random = schedule.stream("retries");
        boolean isLong = (random.chance(120) && !schedule.isRevised("few attempts")) || isExtreme;
        PaymentConfig config = isLong ? Inputs.config(random, 3_000, 3_000, 66) : Inputs.config(random);
        int kind = isLong ? 0 : random.nextInt(4);
        long lasts = List.of(
                        0L,
                        SimulatedPsp.TIMEOUT_MILLIS,
                        SimulatedPsp.TIMEOUT_MILLIS,
                        config.leaseMillis() + RESTART_MILLIS)
                .get(kind);
        long limit = RESTART_MILLIS
                + IntStream.rangeClosed(1, config.maxAttempts())
                        .mapToLong(n -> Backoff.maxWaitMillis(config, n) + lasts)
                        .sum();
        Fault fault = List.of(
                        new Fault.Refused(),
                        new Fault.LostRequest(),
                        new Fault.LateEffect(limit + 10_000),
                        new Fault.CrashBefore())
                .get(kind);
        String outcome = List.of("was refused", "got no answer for 10 s", "got no answer for 10 s", "ended in a crash")
                .get(kind);
        Shop.Plan plan = Inputs.plan(solution, schedule, config).instances(1 + random.nextInt(2));
        plan.trouble()
                .whenever(call -> call.port().equals("psp") && !call.operation().startsWith("find"), fault);
        plan.trouble().often("log", 700, Trouble.STORE, limit);
        Shop shop = plan.open();
        boolean isOrder = random.chance(600);
        part.set(isOrder ? "D" : "E");
        PaymentRequest checkout =
                Inputs.checkout(schedule, random, 0, 1, Draw.oneOf(random, Cards.GOOD, Cards.DECLINED));
        shop.fund("s0", new Money(9, "JPY"));
        Runnable send = isOrder ? () -> shop.pay(checkout) : () -> shop.payout("p", "s0", "bank", new Money(4, "JPY"));
        send.run();
        boolean isImpatient = random.chance(500);
        while (plan.now() < limit && shop.psp().asked().size() < config.maxAttempts()) {
            boolean wasAsked = !shop.psp().asked().isEmpty();
            shop.runFor(random.nextLong(300, 4_000));
            if (isOrder && wasAsked && !(fault instanceof Fault.CrashBefore)) {
                requireExecuting(shop.audit().view(checkout.orders().getFirst().orderId()));
            }
            if (isImpatient && plan.now() < 40_000) {
                send.run();
            }
        }
        List<Long> times =
                shop.psp().asked().stream().map(SimulatedPsp.Asked::atMillis).toList();
        Backoff.requireProgress(times, config, lasts, outcome);
        Require.that(
                "tries",
                !Conventions.fallsBelow(times.size(), config.maxAttempts(), Math.max(1, config.maxAttempts() - 1)),
                "The provider was not called again within the configured waits.",
                "Every attempt " + outcome + ". After " + plan.now() + " ms the provider was called " + times.size()
                        + " times, but with " + config + " it must be at least " + config.maxAttempts() + ".");
        if (isOrder) {
            givenUp(shop, checkout, lasts, fault instanceof Fault.LateEffect late ? late.millis() : 0);
        }
    }

    private static void requireExecuting(OrderView view) {
        Require.that(
                "status",
                view == null || view.status() == OrderStatus.EXECUTING || view.status() == OrderStatus.NEEDS_REVIEW,
                "An order whose provider calls were never answered was neither EXECUTING nor NEEDS_REVIEW.",
                "An order whose provider calls got no response must be EXECUTING or NEEDS_REVIEW, but it is " + view
                        + ".");
    }

    /** The last try has begun. If {@code lateMillis} is not 0, the tries take effect that long after they were made. */
    private static void givenUp(Shop shop, PaymentRequest checkout, long lastsMillis, long lateMillis) {
        String id = checkout.orders().getFirst().orderId();
        int maxAttempts = shop.config().maxAttempts();
        shop.runFor(Math.max(lateMillis, lastsMillis + Backoff.maxWaitMillis(shop.config(), maxAttempts)));
        shop.settle(600_000);
        shop.pay(checkout);
        shop.settle(60_000);
        shop.audit().creates(maxAttempts, maxAttempts);
        OrderStatus told = checkout.cardToken().equals(Cards.GOOD) ? OrderStatus.SUCCESS : OrderStatus.FAILED;
        shop.audit().requireStatus(id, lateMillis == 0 ? OrderStatus.NEEDS_REVIEW : told);
        for (LogEntry<DeadLetter> entry : shop.log().entries(Schema.DLQ, 0)) {
            DeadLetter letter = entry.value();
            boolean hasDetails = letter.attempts() == maxAttempts && letter.lastError() != null;
            Require.about(id)
                    .that(
                            "letters",
                            id.equals(letter.orderId()) && (hasDetails || !Conventions.areEnforced()),
                            "A dead letter had the wrong order or number of attempts, or a null lastError.",
                            "Order " + id + " had " + maxAttempts + " attempts. Its dead letter must say so and have a"
                                    + " lastError, but is " + letter + ".");
        }
        shop.runFor(shop.config().leaseMillis());
        shop.requireCheapTick();
    }

    @Test
    @Check(
            id = "X7",
            title = "Concurrent checkouts and payouts while ports fail and processes pause or crash",
            schedules = 6)
    @GradedIn(
            part = "B",
            rules = {"B", "I3", "I4", "name", "order", "invalid", "reason"})
    @GradedIn(
            part = "C",
            rules = {"webhook", "redirect"})
    @GradedIn(
            part = "D",
            rules = {"D", "tries", "backoff", "letters"})
    @GradedIn(part = "E", others = true)
    void faults(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("faults");
            // An outage of a day would outlast every redelivery, so in those runs events are sent after it.
            boolean hasOutage = random.chance(250);
            long afterOutage = OUTAGE_MILLIS + 60_000;
            Webhooks.Manner events = hasOutage
                    ? new Webhooks.Manner(afterOutage, afterOutage, 1)
                    : new Webhooks.Manner(0, Draw.oneOf(random, 50, 3_000, 30_000), 1 + random.nextInt(2));
            FaultSwarm swarm = swarm(schedule, random);
            Shop.Plan plan = Inputs.plan(solution, schedule, Inputs.config(random))
                    .instances(Draw.oneOf(random, 1, 2, 2, 3))
                    .skew(Draw.oneOf(random, 0, 2_000))
                    .tries(Draw.oneOf(random, 1, 4))
                    .bank(new Cards(schedule, 5, Draw.oneOf(random, 50, 3_000)))
                    .events(events);
            plan.trouble().from(swarm);
            Shop shop = plan.open();
            shop.fund("s0", new Money(1_000, "USD"));
            swarm.start();
            List<PaymentRequest> contested = new ArrayList<>();
            for (int step = 0; step < 8; step++) {
                if (schedule.choose(5, "step", step) > 0) {
                    burst(
                            schedule,
                            shop,
                            schedule.stream("step", step),
                            step,
                            hasOutage ? Inputs.IMMEDIATE_CARDS : Inputs.CARDS,
                            contested);
                }
            }
            if (hasOutage) {
                shop.crashAll(OUTAGE_MILLIS);
                swarm.stop();
                shop.world().runFor(OUTAGE_MILLIS + 1_000);
            } else {
                shop.runFor(15_000);
                shop.runFor(swarm.stop() + RESTART_MILLIS);
            }
            // The audit must hear which of two conflicting requests was stored.
            contested.forEach(request -> payUntilAnswered(shop, request));
            shop.settle(600_000);
            shop.audit().creates(0, shop.config().maxAttempts());
        });
    }

    /** Retries for up to five minutes, because the instance may still be starting or may abort a transaction. */
    private static void payUntilAnswered(Shop shop, PaymentRequest checkout) {
        long end = shop.world().nowMillis() + 300_000;
        while (true) {
            Request<PayReply> request = shop.payAt(0, checkout);
            shop.world().runUntil(() -> request.state() != Request.State.RUNNING, 300_000);
            if (request.isAnswered() || shop.world().nowMillis() >= end) {
                Shop.answer(request);
                return;
            }
            shop.world().runFor(2_000);
        }
    }

    private static FaultSwarm swarm(Schedule schedule, RandomStream random) {
        List<Fault> anywhere = new ArrayList<>(Trouble.STORE);
        anywhere.addAll(List.of(
                new Fault.CrashBefore(),
                new Fault.CrashAfter(),
                new Fault.Pause(random.nextLong(500, 5_000)),
                new Fault.Pause(random.nextLong(11_000, 40_000))));
        List<Fault> atProvider = new ArrayList<>(anywhere);
        atProvider.add(new Fault.LateEffect(random.nextLong(10_001, 40_000)));
        return new FaultSwarm(schedule)
                .on("payments", 100, anywhere)
                .on("ledger", 200, anywhere)
                .on("log", 800, anywhere)
                .on("psp", 1_000, atProvider);
    }

    /** A request, and within milliseconds often the same one again or one that conflicts with it. */
    private static void burst(
            Schedule schedule,
            Shop shop,
            RandomStream random,
            int step,
            List<String> cards,
            List<PaymentRequest> contested) {
        if (random.chance(350)) {
            String bankAccount = Draw.from(random, Inputs.BANK_ACCOUNTS);
            Money amount = new Money(Draw.oneOf(random, 100, 400, 700), "USD");
            for (int copy = random.nextInt(3); copy >= 0; copy--) {
                shop.payout("p" + step + "_" + random.nextInt(2), "s0", bankAccount, amount);
                shop.world().runFor(random.nextInt(10));
            }
        } else {
            PaymentRequest request =
                    Inputs.checkout(schedule, random, step, 1 + random.nextInt(3), Draw.from(random, cards));
            shop.pay(request);
            shop.world().runFor(Draw.scaled(random, 0, 300));
            PaymentRequest second = Draw.oneOf(
                    random,
                    null,
                    null,
                    request,
                    request,
                    Inputs.namesake(random, request),
                    Inputs.rival(schedule, random, 100 + step, request));
            if (second != null) {
                shop.pay(second);
                if (!second.equals(request)) {
                    contested.addAll(List.of(request, second));
                }
            }
        }
        shop.world().runFor(Draw.scaled(random, 0, 3_000));
    }
}
