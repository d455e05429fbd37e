package dev.assay.labs.payment.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.OrderView;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WebhookEvent;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A shop with the instances 0 and 1, in which the workload starts every request, tick and event. Idle time costs
 * nothing, so a test can afford hundreds of histories, and each can span days.
 */
public final class History {
    /** Longer than the lease plus the skew between the clocks, and longer than any backoff. */
    public static final long ROUND_MILLIS = 17_000;

    /** The contract allows five minutes for recovery, with one tick per second. */
    private static final int MAX_ROUNDS = 300;

    private final Shop shop;
    private final Buyers buyers;
    private final Sellers sellers;
    private final HeldEvents events;
    private final boolean pollsSparingly;
    private final Map<Integer, Request<?>> ticks = new HashMap<>();

    /** The arguments of a payout. */
    public record Payout(String id, String seller, String account, Money amount) {}

    /** Opens a shop in a new world. The clock of instance 0 is 2 s ahead, and that of instance 1 is 2 s behind. */
    public History(PaymentSolution solution, Schedule schedule, World world, int maxAttempts) {
        pollsSparingly = schedule.isRevised("fewer polls while waiting");
        Cards bank = new Cards(schedule, 1, 40);
        shop = new Shop.Plan(solution, solution.money(), schedule)
                .config(new PaymentConfig(
                        250, 1_000, 8_000, maxAttempts, 12_000, SimulatedPsp.KEY_MILLIS, "whsec_history", 300_000))
                .instances(2)
                .skew(2_000)
                .bank(bank)
                .withoutTicks()
                .openIn(world);
        shop.audit().allowOpenTransfers();
        buyers = new Buyers(shop);
        sellers = new Sellers(shop, bank);
        events = new HeldEvents(shop);
        Situation.watch(shop);
    }

    /** Returns the shop, for funding, crashes and further checks. */
    public Shop shop() {
        return shop;
    }

    /** Sends a valid checkout once. */
    public void pay(int instance, PaymentRequest checkout) {
        buyers.pay(instance, checkout);
    }

    /** Sends a valid payout once. The other instance reads the balance, which must not stay in a cache. */
    public void payout(int instance, Payout payout) {
        sellers.balance(1 - instance, payout);
        sellers.payout(instance, payout);
    }

    /** Starts a tick, unless the instance's previous tick is still running. */
    public void tick(int instance) {
        if (!ticks.containsKey(instance) || !isRunning(ticks.get(instance))) {
            ticks.put(instance, shop.tick(instance));
        }
    }

    /** Delivers each outstanding event with a probability of three in four. */
    public void deliver(int instance, RandomStream random) {
        events.deliver(instance, event -> {
            if (random.chance(250)) {
                return false;
            }
            Situation.EVENT_DURING_TICK.reachedIf(ticks.values().stream().anyMatch(History::isRunning));
            Situation.EVENT_AFTER_GIVING_UP.reachedIf(shop.log().entries(Schema.DLQ, 0).stream()
                    .anyMatch(letter -> event.reference().equals(letter.value().orderId())));
            return true;
        });
    }

    /** Delivers a processing event for each payment, whatever its status is. */
    public void deliverProcessing(int instance) {
        events.addLateProcessing();
        events.deliver(instance, event -> event.type().equals(WebhookEvent.PROCESSING));
    }

    /** Delivers each outstanding event that reports a payment's outcome. */
    public void deliverOutcomes(int instance) {
        events.deliver(instance, event -> !event.type().equals(WebhookEvent.PROCESSING));
    }

    /** Sends altered copies of the latest event, if there is one. */
    public void forge(int instance) {
        events.forge(instance);
    }

    /** Asks for the status of the orders that are not final yet. */
    public void look() {
        shop.audit().look();
    }

    static boolean isRunning(Request<?> request) {
        return request.state() == Request.State.RUNNING;
    }

    /**
     * Requires that the gateway recovers, and reads everything back from both instances. The faults must have stopped.
     *
     * @param hasEvents whether the provider's events are delivered
     * @param agesMillis the outages after which this is done; 0 for none
     */
    public void finish(boolean hasEvents, long... agesMillis) {
        new FinalAudit(millis -> {
                    if (millis > 0) {
                        shop.crashAll(millis);
                    }
                    shop.world().runFor(millis + 3 * ROUND_MILLIS);
                })
                .requireProgress(() -> recover(hasEvents))
                .readBack(List.of(0, 1), buyers::readBack)
                .readBack(List.of(0, 1), sellers::readBack)
                .runAfter(agesMillis);
        shop.audit().requestedOnce();
    }

    private void recover(boolean hasEvents) {
        // Ticks come first, because a repeated request or an event would rescue an order that they have lost.
        shop.audit().look();
        Situation.BACKLOG.reachedIf(unfinished() > 30);
        for (int round = 0; round < MAX_ROUNDS && unfinished() > 0; round++) {
            runRound(round);
            if (!pollsSparingly || round < 30 || round % 10 == 9) {
                shop.audit().look();
            }
        }
        for (String id : buyers.orderIds()) {
            if (isUnfinished(id)) {
                throw shop.audit().complaintAbout(id);
            }
        }
        awaitTicks();
        buyers.resolveConflicts();
        shop.audit().requestedOnce();
        events.addLateProcessing();
        List<String> inReview = buyers.orderIds().stream()
                .filter(id -> has(id, OrderStatus.NEEDS_REVIEW))
                .toList();
        // A second clean round shows that the first has left no harmful work behind.
        for (int round = 0, cleanRounds = 0; cleanRounds < 2; round++) {
            if (hasEvents) {
                events.deliver(round % 2, _ -> true);
            }
            runRound(round);
            awaitTicks();
            if (cleanRounds > 0) {
                shop.world().runFor(ROUND_MILLIS); // a slow bank must not decide during the read-back
            }
            shop.audit().requestedOnce();
            // Polling every final order in each round of a long wait would make the run too large for a trace.
            boolean isLongWait = pollsSparingly && round >= 6 && round < MAX_ROUNDS;
            if (isLongWait && round % 10 != 0 && shop.audit().complaint() != null) {
                cleanRounds = 0;
                continue;
            }
            Violation found = shop.audit().recheck();
            if (found == null && hasEvents) {
                found = events.complaint();
            }
            if (found != null && round >= MAX_ROUNDS) {
                throw found;
            }
            cleanRounds = found == null ? cleanRounds + 1 : 0;
        }
        for (String id : inReview) {
            Require.about(id)
                    .found(OrderStatus.PENDING)
                    .that(
                            "status",
                            !has(id, OrderStatus.PENDING),
                            "An order went back from NEEDS_REVIEW to PENDING. A late processing event must undo nothing.",
                            "Order " + id + " went back from NEEDS_REVIEW to PENDING after a late processing event.");
        }
    }

    private long unfinished() {
        return buyers.orderIds().stream().filter(this::isUnfinished).count();
    }

    private boolean isUnfinished(String orderId) {
        return has(orderId, OrderStatus.NOT_STARTED) || has(orderId, OrderStatus.EXECUTING);
    }

    private boolean has(String orderId, OrderStatus status) {
        OrderView view = shop.audit().view(orderId);
        return view != null && view.status() == status;
    }

    private void awaitTicks() {
        shop.world().runUntil(() -> ticks.values().stream().noneMatch(History::isRunning), 300_000);
    }

    /** Most histories are over after a few slow rounds. In the others, both instances then tick every second. */
    private void runRound(int round) {
        tick(round % 2);
        if (round >= 6) {
            tick(1 - round % 2);
        }
        shop.world().runFor(round >= 6 ? 1_000 : ROUND_MILLIS);
    }
}
