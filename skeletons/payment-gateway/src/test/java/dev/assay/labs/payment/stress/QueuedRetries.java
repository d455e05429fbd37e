package dev.assay.labs.payment.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Backoff;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.SimulatedPsp;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Work queues up behind provider calls that time out, so a request or tick reaches an item after another has claimed
 * it. There are no pauses, crashes or skewed clocks, because with them a correct gateway can seem to retry early.
 */
@Part(id = Part.STRESS, title = "Stress")
final class QueuedRetries {
    private static final List<String> IDS = List.of("atlas", "book", "map", "pen");

    @Test
    @Check(id = "X19", title = "Each order keeps its backoff while requests and ticks compete for it", schedules = 3)
    void orders(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> run(solution, schedule, shop -> shop.pay(Inputs.sale("cart", Cards.GOOD, IDS))));
    }

    @Test
    @Check(id = "X20", title = "Each payout keeps its backoff while requests and ticks compete for it", schedules = 3)
    void payouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                run(solution, schedule, shop -> IDS.forEach(id -> shop.payout(id, "s0", "bank", new Money(1, "USD")))));
    }

    private static void run(PaymentSolution solution, Schedule schedule, Consumer<Shop> send) {
        RandomStream random = schedule.stream("queue");
        long leaseMillis = Draw.oneOf(random, 12_000, 15_000, 25_000);
        Shop.Plan plan = Inputs.plan(
                        solution,
                        schedule,
                        new PaymentConfig(290, 50_000, 80_000, 4, leaseMillis, SimulatedPsp.KEY_MILLIS, "key", 60_000))
                .instances(2);
        int refusedPermille = Draw.oneOf(random, 0, 0, 300);
        RandomStream refusals = schedule.stream("refusals");
        for (String operation : List.of("create ", "transfer ")) {
            plan.trouble()
                    .whenever(
                            call -> call.operation().startsWith(operation) && refusals.chance(refusedPermille),
                            new Fault.Refused())
                    .whenever(call -> call.operation().startsWith(operation), new Fault.LostRequest());
        }
        Shop shop = plan.open();
        shop.fund("s0", new Money(100, "USD"));
        send.accept(shop);
        int repeatPermille = Draw.oneOf(random, 0, 300);
        for (int step = 0; step < 20; step++) {
            shop.world().runFor(7_000);
            Backoff.requireNoneEarly(shop.psp().asked(), shop.config());
            if (random.chance(repeatPermille)) {
                send.accept(shop);
            }
        }
    }
}
