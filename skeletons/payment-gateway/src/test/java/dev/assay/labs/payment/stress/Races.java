package dev.assay.labs.payment.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.History;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SwitchedFaults;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many short histories from an empty shop, in which a few requests meet each other and several faults. */
@Part(id = Part.STRESS, title = "Stress")
final class Races {
    private static final List<List<ObjIntConsumer<History>>> EVENT_ORDERS = List.of(
            List.of(History::deliverProcessing),
            List.of(History::deliverProcessing, History::deliverOutcomes),
            List.of(History::deliverOutcomes, History::deliverProcessing));

    /** Returns the moves of a history, each for a given instance. The first opens it, and the second is its main rival. */
    private interface Moves {
        List<IntConsumer> of(History history, RandomStream random);
    }

    @Test
    @Check(id = "X10", title = "Checkouts race with each other and with ticks while calls fail", schedules = 20)
    void checkouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                explore(solution, schedule, 12, 250, history -> history.finish(false, 0), (history, random) -> {
                    PaymentRequest first = Inputs.sale(
                            "cart",
                            Draw.from(random, Inputs.IMMEDIATE_CARDS),
                            List.of("book", "pen").subList(0, 1 + random.nextInt(2)));
                    PaymentRequest other = Draw.oneOf(
                            random,
                            Inputs.lookalike(random, first),
                            Inputs.sale("rival", Cards.GOOD, Draw.shuffled(random, List.of("atlas", "book", "pen"))),
                            Inputs.sale(
                                    Inputs.similar(random, "cart"),
                                    Cards.GOOD,
                                    List.of(Inputs.similar(random, "book"))));
                    return List.of(
                            at -> history.pay(at, first), at -> history.pay(at, other), history::tick, history::tick);
                }));
    }

    @Test
    @Check(id = "X11", title = "Events race with responses and retries while calls fail", schedules = 20)
    void events(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                explore(solution, schedule, 12, 400, history -> history.finish(true, 0), (history, random) -> {
                    List<IntConsumer> moves = new ArrayList<>(withEvents(history, random));
                    moves.add(at -> {
                        history.forge(at);
                        history.deliver(1 - at, random);
                    });
                    return moves;
                }));
    }

    @Test
    @Check(id = "X12", title = "The last attempt races with events and ticks while calls fail", schedules = 20)
    void lastAttempts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int maxAttempts = Draw.oneOf(schedule.stream("attempts"), 1, 1, 2);
            Consumer<History> finish = history -> {
                history.finish(true, 0);
                history.shop().audit().creates(0, maxAttempts);
            };
            explore(solution, schedule, maxAttempts, 850, finish, Races::withEvents);
        });
    }

    private static List<IntConsumer> withEvents(History history, RandomStream random) {
        PaymentRequest checkout =
                Inputs.sale("cart", random.chance(300) ? Cards.GOOD : Draw.from(random, Inputs.CARDS), List.of("book"));
        return List.of(
                at -> history.pay(at, checkout), at -> history.deliver(at, random), history::tick, history::tick);
    }

    @Test
    @Check(id = "X13", title = "Payouts, sales and ticks race for one wallet while calls fail", schedules = 20)
    void payouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                explore(solution, schedule, 12, 300, history -> history.finish(false, 0), (history, random) -> {
                    Money amount = new Money(400, "USD");
                    String account = Draw.from(random, Inputs.BANK_ACCOUNTS);
                    history.shop().fund("s0", new Money(Draw.oneOf(random, 400, 700, 1_000, 1_000), "USD"));
                    history.shop().fund("s1", amount);
                    if (random.chance(400)) {
                        history.pay(0, Inputs.sale("cart", Cards.GOOD, List.of("book", "pen")));
                    }
                    History.Payout first = new History.Payout("wage", "s0", account, amount);
                    History.Payout other = random.chance(500)
                            ? new History.Payout(
                                    Inputs.similar(random, "wage"),
                                    "s0",
                                    Draw.from(random, Inputs.BANK_ACCOUNTS),
                                    amount)
                            : Draw.oneOf(
                                    random,
                                    new History.Payout("wage", "s1", account, amount),
                                    new History.Payout("wage", "s0", Inputs.similar(random, account), amount),
                                    new History.Payout("wage", "s0", account, new Money(300, "USD")));
                    return List.of(
                            at -> history.payout(at, first),
                            at -> history.payout(at, other),
                            at -> history.pay(at, Inputs.sale("wage", Cards.GOOD, List.of("wage"))),
                            history::tick,
                            history::tick);
                }));
    }

    @Test
    @Check(id = "X17", title = "Two instances book a seller's first sales while the ledger is slow", schedules = 10)
    void firstSales(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults pauses = Faults.sometimes(schedule, 250, List.of(new Fault.Pause(1_500)));
            SwitchedFaults faults =
                    new SwitchedFaults(call -> call.port().equals("ledger") ? pauses.at(call) : Faults.NONE);
            World world = new World(Shop.setup(solution, schedule, faults));
            History history = new History(solution, schedule, world, 12);
            RandomStream random = schedule.stream("sales");
            // If the later sale sorts first in the outbox, the instances book different entries at the same time.
            List<String> ids = random.chance(800) ? List.of("pen", "book") : List.of("book", "pen");
            for (int at = 0; at < 2; at++) {
                history.pay(at, Inputs.sale("cart" + at, Cards.GOOD, List.of(ids.get(at))));
                world.runFor(400);
                history.tick(at);
                world.runFor(200);
            }
            if (random.chance(400)) {
                history.payout(
                        1,
                        new History.Payout(
                                "wage", "s0", Draw.from(random, Inputs.BANK_ACCOUNTS), new Money(400, "USD")));
            }
            world.runFor(6_000);
            faults.switchOff();
            history.finish(false, 0);
        });
    }

    @Test
    @Check(id = "X18", title = "Events overtake each kind of response before it is recorded")
    void earlyEvents(PaymentSolution solution, Schedules schedules) {
        // A canceled payment has no events.
        List<String> cards = Stream.concat(Inputs.CARDS.stream().distinct(), Stream.of(Cards.PAGE_FOR_DAYS))
                .filter(card -> !card.equals(Cards.CANCELED))
                .toList();
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("positions");
            for (String card : cards) {
                for (List<ObjIntConsumer<History>> deliveries : EVENT_ORDERS) {
                    // At later positions an event may abort the transaction, and no event repeats a redirect URL.
                    List<Integer> positions =
                            card.equals(Cards.PAGE_FOR_DAYS) ? List.of(0) : List.of(0, 1 + random.nextInt(5));
                    for (int position : positions) {
                        int receiver = random.nextInt(2);
                        Explorer.tryOne(
                                schedule, () -> overtake(solution, schedule, card, deliveries, position, receiver));
                    }
                }
            }
        });
    }

    /** Delivers events while a charge is paused, {@code position} port calls after the provider's response. */
    private static void overtake(
            PaymentSolution solution,
            Schedule schedule,
            String card,
            List<ObjIntConsumer<History>> deliveries,
            int position,
            int receiver) {
        int[] pausedCall = {-1};
        World world = new World(Shop.setup(solution, schedule, call -> {
            if (pausedCall[0] < 0 && call.operation().startsWith("create")) {
                pausedCall[0] = call.number() + 1 + position;
            }
            return call.number() == pausedCall[0] ? new Fault.Pause(4_000) : Faults.NONE;
        }));
        History history = new History(solution, schedule, world, 12);
        history.pay(0, Inputs.sale("cart", card, List.of("book")));
        if (!world.runUntil(() -> pausedCall[0] >= 0, 1_000)) {
            history.tick(0); // a gateway may leave the charge to its ticks
        }
        world.runFor(2_000); // a slow card has its outcome by then
        for (ObjIntConsumer<History> delivery : deliveries) {
            delivery.accept(history, receiver);
            world.runFor(300);
            history.tick(1);
            world.runFor(300);
        }
        history.finish(true, 0);
    }

    /** Makes a few additional moves while a call is delayed, because a rival does the most harm then. */
    private static void interleave(World world, DenseFaults faults, List<IntConsumer> moves, Schedule schedule) {
        Iterator<Integer> rivals = List.of(0, 1, 2, 3).iterator();
        faults.onDelay(() -> world.after(400, () -> {
            if (faults.isActive() && rivals.hasNext()) {
                int number = rivals.next();
                RandomStream random = schedule.stream("rival", number);
                if (random.chance(700) && schedule.includes("rival", number)) {
                    (random.chance(500) ? moves.get(1) : Draw.from(random, moves)).accept(random.nextInt(2));
                }
            }
        }));
    }

    /** Runs one history under random faults or, now and then, under a series of pauses that are paired with a failure. */
    private static void explore(
            PaymentSolution solution,
            Schedule schedule,
            int maxAttempts,
            int providerPermille,
            Consumer<History> finish,
            Moves moves) {
        RandomStream settings = schedule.stream("settings");
        boolean isSearch = settings.chance(12);
        DenseFaults faults = new DenseFaults(
                schedule,
                providerPermille,
                isSearch ? 0 : Draw.oneOf(settings, 0, 150, 350),
                isSearch ? 0 : Draw.oneOf(settings, 0, 60, 150));
        Explorer.Scenario scenario = world -> {
            History history = new History(solution, schedule, world, maxAttempts);
            List<IntConsumer> all = moves.of(history, schedule.stream("moves"));
            interleave(world, faults, all, schedule);
            faults.start();
            for (int step = 0; step < 8; step++) {
                RandomStream random = schedule.stream("step", step);
                if (schedule.includes("step", step)) {
                    (step == 0 ? all.getFirst() : Draw.from(random, all)).accept(random.nextInt(2));
                    world.runFor(Draw.oneOf(
                            random,
                            0L,
                            random.nextLong(0, 40),
                            300L,
                            2_000L,
                            History.ROUND_MILLIS,
                            History.ROUND_MILLIS));
                    if (random.chance(200)) {
                        history.look();
                    }
                }
            }
            faults.stop();
            finish.accept(history);
        };
        if (isSearch) {
            new Explorer(Shop.setup(solution, schedule, faults))
                    .everyPair(
                            20,
                            Disturbance.of(faults::mayPause, DenseFaults.PAUSES),
                            Disturbance.of(faults::isDecisive, Fault.COMMON),
                            scenario);
        } else {
            scenario.run(new World(Shop.setup(solution, schedule, faults)));
        }
    }
}
