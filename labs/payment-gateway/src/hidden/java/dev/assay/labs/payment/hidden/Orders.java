package dev.assay.labs.payment.hidden;

import dev.assay.exam.Submission;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.OrderStatus;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.Webhooks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the tests of the service have in common: checkouts, shops on the reference's amounts, and faults at one call.
 */
final class Orders {
    /** Not quite the standard, so that nobody gets by without reading what is agreed on. */
    private static final PaymentConfig AGREED =
            new PaymentConfig(275, 1_000, 60_000, 6, 30_000, 86_400_000, "whsec_agreed", 300_000);

    private Orders() {}

    /** A shop whose amounts are the reference's: whoever reads amounts wrongly has lost those points in part A. */
    static Shop.Plan plan(PaymentSolution solution, Schedule schedule) {
        return new Shop.Plan(solution, reference(), schedule).config(AGREED);
    }

    /** The same, but the platform keeps so much. */
    static PaymentConfig keeping(int feeBps) {
        return new PaymentConfig(feeBps, AGREED.retryBaseMillis(), AGREED.retryCapMillis(), AGREED.maxAttempts(),
                AGREED.leaseMillis(), AGREED.pspKeyTtlMillis(), AGREED.webhookSecret(),
                AGREED.webhookToleranceMillis());
    }

    /** The same, but events may be so old. */
    static PaymentConfig tolerating(long webhookToleranceMillis) {
        return new PaymentConfig(AGREED.feeBps(), AGREED.retryBaseMillis(), AGREED.retryCapMillis(),
                AGREED.maxAttempts(), AGREED.leaseMillis(), AGREED.pspKeyTtlMillis(), AGREED.webhookSecret(),
                webhookToleranceMillis);
    }

    /** The same, but waits between tries grow from one of these to the other. */
    static PaymentConfig waiting(long retryBaseMillis, long retryCapMillis) {
        return new PaymentConfig(AGREED.feeBps(), retryBaseMillis, retryCapMillis, AGREED.maxAttempts(),
                AGREED.leaseMillis(), AGREED.pspKeyTtlMillis(), AGREED.webhookSecret(),
                AGREED.webhookToleranceMillis());
    }

    /** The same, but an order is tried so often, and others take over after so long. */
    static PaymentConfig trying(int maxAttempts, long leaseMillis) {
        return new PaymentConfig(AGREED.feeBps(), AGREED.retryBaseMillis(), AGREED.retryCapMillis(), maxAttempts,
                leaseMillis, AGREED.pspKeyTtlMillis(), AGREED.webhookSecret(), AGREED.webhookToleranceMillis());
    }

    static MoneyCodec reference() {
        return Submission.reference(PaymentSolution.class).money();
    }

    /** A checkout with as many orders, each of some seller's, in some currency. */
    static PaymentRequest checkout(String name, String card, int orders, RandomStream random) {
        List<OrderSpec> specs = new ArrayList<>();
        for (int i = 0; i < orders; i++) {
            String currency = List.of("USD", "EUR", "JPY").get(random.nextInt(3));
            String amount = 1 + random.nextInt(900) + (currency.equals("JPY") ? "" : "." + (10 + random.nextInt(90)));
            specs.add(new OrderSpec("o" + name + "_" + i, "s" + random.nextInt(3), amount, currency));
        }
        return new PaymentRequest(name, "b" + random.nextInt(4), card, specs);
    }

    /** Requires that plain sales work. A shared workload would charge a failure of these to another part. */
    static void requireSales(PaymentSolution solution) {
        Schedule schedule = Schedule.of(1);
        Shop shop = plan(solution, schedule).events(new Webhooks.Manner(600_000, 600_000, 1)).open();
        shop.pay(checkout("c1", Cards.GOOD, 3, schedule.stream("checkout")));
        shop.pay(single("c2", Cards.DECLINED, "s1", "5.00"));
        shop.settle(60_000);
        shop.audit().requireStatus("oc1_2", OrderStatus.SUCCESS);
        shop.audit().requireStatus("oc2_0", OrderStatus.FAILED);
    }

    /** One order of a known amount. */
    static PaymentRequest single(String name, String card, String seller, String amount) {
        return new PaymentRequest(name, "b1", card, List.of(new OrderSpec("o" + name + "_0", seller, amount, "USD")));
    }

    /**
     * A shop that goes down while its first try waits for an answer, and is back when the provider has forgotten the
     * key. No event has come.
     *
     * @param operation the provider's, whose first call is lost
     * @param request leads to that call
     */
    static Shop downAfterFirstTry(
            PaymentSolution solution, Schedule schedule, String operation, Fault lost, Consumer<Shop> request) {
        long down = SimulatedPsp.KEY_MILLIS + 3_600_000;
        Shop.Plan plan = plan(solution, schedule).events(new Webhooks.Manner(2 * down, 2 * down, 1));
        plan.trouble().whenever(call -> call.operation().startsWith(operation) && plan.now() < down, lost);
        Shop shop = plan.open();
        request.accept(shop);
        shop.world().runFor(4_000);
        shop.server(0).downFor(down);
        shop.world().runFor(down + 1_000);
        return shop;
    }

    /** A call that something happened at, for the sentence that tells of it. */
    static final class Spot {
        private final String instance;
        private final int index;
        private PortCall call;

        /** The call of that number of that instance. */
        Spot(String instance, int index) {
            this.instance = instance;
            this.index = index;
        }

        Predicate<PortCall> hit() {
            return one -> {
                boolean isIt = one.instance().equals(instance) && one.index() == index;
                call = isIt ? one : call;
                return isIt;
            };
        }

        /** Like {@link #in}, for one case of a sweep. */
        void runCase(Schedule schedule, String what, Runnable run) {
            schedule.trial().runCase(() -> in(what, run));
        }

        /** Runs it; what fails says what had happened. */
        void in(String what, Runnable run) {
            try {
                run.run();
            } catch (Violation violation) {
                if (call == null) {
                    throw violation;
                }
                String where = call.port() + "." + call.operation() + ", call #" + call.index() + " of "
                        + call.instance();
                throw violation.during(FixedText.of(what, " a port call"), what + " " + where);
            }
        }
    }

    static String inWords(Fault crash) {
        return crash instanceof Fault.CrashBefore ? "the process crashed before" : "the process crashed after";
    }
}
