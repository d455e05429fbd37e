package dev.assay.labs.payment.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.History;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.labs.payment.testbed.Trouble;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Histories in which work stays unfinished for days, so that the provider forgets its keys. */
@Part(id = Part.STRESS, title = "Stress")
final class Outages {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long YEAR_MILLIS = 366 * 24 * HOUR_MILLIS;
    private static final int MAX_ATTEMPTS = 6;
    private static final List<String> CARDS = List.of(
            Cards.GOOD,
            Cards.GOOD,
            Cards.DECLINED,
            Cards.CANCELED,
            Cards.TOO_LITTLE,
            Cards.WRONG_CURRENCY,
            Cards.DAYS,
            Cards.DAYS,
            Cards.PAGE_FOR_DAYS);

    /** A backlog gets no events, so the provider must not decide a pending payment while it runs. */
    private static final List<String> BACKLOG_CARDS = CARDS.stream()
            .map(card -> card.equals(Cards.WRONG_CURRENCY) ? Cards.TOO_LITTLE : card)
            .toList();

    private static final List<String> ACCOUNTS =
            List.of("bank", "bank", Cards.NO_ACCOUNT, Cards.DAYS_ACCOUNT, Cards.DAYS_NO_ACCOUNT);

    /** Creates a request with this id, which can then be sent to any instance, any number of times. */
    private interface Work {
        IntConsumer of(History history, RandomStream random, String id);
    }

    @Test
    @Check(id = "X14", title = "Charges are retried across outages in which their keys expire", schedules = 8)
    void charges(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> run(solution, schedule, (history, random, id) -> {
            PaymentRequest checkout = Inputs.sale(id, Draw.from(random, CARDS), List.of(id));
            return at -> history.pay(at, checkout);
        }));
    }

    @Test
    @Check(id = "X15", title = "Transfers are retried across outages in which their keys expire", schedules = 8)
    void transfers(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> run(solution, schedule, (history, random, id) -> {
            History.Payout payout = new History.Payout(id, "s0", Draw.from(random, ACCOUNTS), new Money(400, "USD"));
            return at -> history.payout(at, payout);
        }));
    }

    private static void run(PaymentSolution solution, Schedule schedule, Work work) {
        RandomStream random = schedule.stream("outages");
        boolean isAtExpiry = random.chance(150);
        DenseFaults faults = new DenseFaults(
                schedule, isAtExpiry ? 1_000 : Draw.oneOf(random, 650, 900), Draw.oneOf(random, 0, 0, 150), 0);
        World world = new World(Shop.setup(solution, schedule, faults));
        History history = new History(solution, schedule, world, MAX_ATTEMPTS);
        history.shop().fund("s0", new Money(2_000, "USD"));
        List<IntConsumer> requests = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            if (schedule.includes("request", i)) {
                requests.add(work.of(history, schedule.stream("request", i), "item" + i));
            }
        }
        faults.start();
        requests.forEach(request -> request.accept(0));
        world.runFor(500);
        history.tick(0);
        if (isAtExpiry) {
            // The keys have just expired, but seem a little younger on the clock of instance 1.
            world.runFor(500);
            faults.stop();
            history.shop().crashAll(SimulatedPsp.KEY_MILLIS);
            world.runFor(SimulatedPsp.KEY_MILLIS + 200);
            history.tick(1);
        } else {
            for (int day = Draw.oneOf(random, 0, 1, 1, 2, 2); day >= 0; day--) {
                if (schedule.includes("outage", day)) {
                    outage(history, schedule.stream("outage", day), requests);
                }
            }
            faults.stop();
        }
        history.finish(true, 0, YEAR_MILLIS);
        history.shop().audit().creates(0, MAX_ATTEMPTS);
    }

    /** Takes both instances down for hours, and then lets clients, ticks and events resume the work for a short time. */
    private static void outage(History history, RandomStream random, List<IntConsumer> requests) {
        World world = history.shop().world();
        world.runFor(Draw.oneOf(random, 500, 35_000));
        long millis = Draw.oneOf(random, 13, 13, 13, 25, 25, 25, 25, 700) * HOUR_MILLIS;
        history.shop().crashAll(millis);
        world.runFor(millis + 1_000);
        for (int round = 1 + random.nextInt(2); round > 0; round--) {
            for (IntConsumer request : requests) {
                if (random.chance(300)) {
                    request.accept(random.nextInt(2));
                }
            }
            world.runFor(Draw.oneOf(random, 0, 300));
            history.tick(random.nextInt(2));
            if (random.chance(100)) {
                history.deliver(random.nextInt(2), random);
            }
            world.runFor(History.ROUND_MILLIS);
        }
    }

    @Test
    @Check(id = "X16", title = "A backlog of orders and payouts with similar ids is worked off")
    @GradedIn(part = "D")
    @GradedIn(part = "E", others = true)
    void backlog(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean isShrinkable = schedule.isRevised("shrinkable backlog");
            RandomStream random = schedule.stream("backlog");
            // Long ids differ only at their ends, so a key that is cut short is no longer unique.
            int longLength = !isShrinkable || schedule.includes("long ids") ? 61 : 1;
            List<String> ids = IntStream.range(0, Draw.oneOf(random, 40, 40, 60, 110))
                    .mapToObj(i -> (i % 10 < 8 ? "item" : "x".repeat(longLength)) + i)
                    .sorted()
                    .toList();
            WorkloadPart.run(
                    "D",
                    () -> workOff(solution, schedule, history -> {
                        for (int i = 0; i < ids.size(); i += 10) {
                            if (isShrinkable && !schedule.includes("cart", i)) {
                                continue;
                            }
                            history.pay(
                                    0,
                                    Inputs.sale(
                                            "cart" + i,
                                            i == 20 ? Draw.from(random, BACKLOG_CARDS) : Cards.GOOD,
                                            ids.subList(i, i + 10)));
                        }
                    }));
            workOff(solution, schedule, history -> {
                history.shop().fund("s0", new Money(1_000, "USD"));
                for (int i = 0; i < 30; i++) {
                    if (isShrinkable && !schedule.includes("payout", i)) {
                        continue;
                    }
                    history.payout(
                            0,
                            new History.Payout(
                                    ids.get(i < 24 ? i : ids.size() - 30 + i),
                                    "s0",
                                    i < 24 ? Cards.DAYS_ACCOUNT : Draw.from(random, ACCOUNTS),
                                    new Money(1 + i, "USD")));
                    history.shop().world().runFor(100);
                }
                // These orders have ids that a gateway might also use as the key of a payout.
                history.pay(
                        0,
                        Inputs.sale(
                                "cart",
                                Cards.GOOD,
                                Stream.of("", "payout-", "payout_", "payout.", "po-", "p-")
                                        .map(prefix -> prefix + ids.getFirst())
                                        .sorted()
                                        .toList()));
            });
        });
    }

    private static void workOff(PaymentSolution solution, Schedule schedule, Consumer<History> send) {
        schedule.trial().runCase(() -> {
            Trouble trouble = new Trouble(schedule);
            World world = new World(Shop.setup(solution, schedule, trouble));
            trouble.whenever(call -> call.port().equals("psp") && world.nowMillis() < 10_000, new Fault.Refused());
            History history = new History(solution, schedule, world, MAX_ATTEMPTS);
            send.accept(history);
            history.finish(false, 0);
        });
    }
}
