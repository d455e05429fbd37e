package capacity;

import capacity.Sizing.Traffic;
import dev.assay.labs.capacity.*;

/** Plans a payment gateway. */
final class PaymentsPlanner {
    private PaymentsPlanner() {}

    static Payments.Plan plan(Payments.Workload workload) {
        double payments = Sizing.perSecondAtPeak(workload.paymentsPerDay(), workload);
        double statements = Sizing.perSecondAtPeak(workload.statementsPerDay(), workload);
        Payments.Plan direct = direct(workload, payments, statements);
        if (workload.maxChargeDelaySeconds() <= Catalog.QUEUE_DELAY_SECONDS) {
            return direct;
        }
        return Sizing.cheaper(direct, queued(workload, payments, statements));
    }

    /** The servers wait for the provider. */
    private static Payments.Plan direct(Payments.Workload workload, double payments, double statements) {
        double calls = payments * workload.providerSeconds();
        int forZone = Math.max(
                Sizing.servers(2 * payments + statements),
                Sizing.withSpareZone(Sizing.machines(calls, Catalog.SERVER_CALLS_IN_FLIGHT)));
        int forSlowProvider = Sizing.machines(calls * workload.providerSlowdown(), Catalog.SERVER_CALLS_IN_FLIGHT);
        return new Payments.Plan(
                Math.max(forZone, forSlowProvider),
                database(workload, 2 * payments, statements),
                new Route.Primary(),
                new Route.Primary(),
                new Route.AnyCopy());
    }

    /** Workers wait for the provider. Their drain limit protects the database when the provider recovers. */
    private static Payments.Plan queued(Payments.Workload workload, double payments, double statements) {
        double peak = Catalog.PEAK_SECONDS;
        double after = Catalog.SECONDS_AFTER_PEAK;
        double average = payments / workload.peakFactor();
        double forDelay = payments * peak / (peak + workload.maxChargeDelaySeconds() - Catalog.QUEUE_DELAY_SECONDS);
        double forBacklog = (payments * peak + average * after) / (peak + after);
        double drain = Math.max(forDelay, forBacklog);

        double waiting = drain * workload.providerSeconds() / Catalog.SERVER_CALLS_IN_FLIGHT;
        int forZone =
                Sizing.withSpareZone((int) Math.ceil(Math.max(waiting, drain / Catalog.SERVER_REQUESTS_PER_SECOND)));
        int forSlowProvider = (int) Math.ceil(waiting * workload.providerSlowdown());
        int partitions = Sizing.machines(payments, Catalog.PARTITION_REQUESTS_PER_SECOND);
        Route charge = new Route.Queued(Key.PAYMENT, true, partitions, Math.max(forZone, forSlowProvider), drain);
        return new Payments.Plan(
                Sizing.servers(2 * payments + statements),
                database(workload, payments + drain, statements),
                new Route.Primary(),
                charge,
                new Route.AnyCopy());
    }

    private static Database database(Payments.Workload workload, double writes, double statements) {
        double gigabytes = workload.storedGigabytes() * workload.growthFactor();
        return Sizing.database(
                Engine.SQL, Key.PAYMENT, true, gigabytes, Traffic.even(writes), Traffic.everyShard(statements));
    }
}
