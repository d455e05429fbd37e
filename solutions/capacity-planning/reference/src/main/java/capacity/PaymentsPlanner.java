package capacity;

import dev.assay.labs.capacity.*;

/** Plans a payment gateway. */
final class PaymentsPlanner {
    private PaymentsPlanner() {}

    static Payments.Plan plan(Payments.Workload workload) {
        // BEGIN SOLUTION
        // STUB: // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // STUB: // Database database = new Database(Engine.SQL, Key.PAYMENT, 7, 2, true);
        // STUB: // return new Payments.Plan(8, database, new Route.Primary(), new Route.Primary(), new Route.AnyCopy());
        // STUB: throw new UnsupportedOperationException("PaymentsPlanner.plan");
        boolean allowsQueue = workload.maxChargeDelaySeconds() >= Catalog.QUEUE_DELAY_SECONDS;
        return allowsQueue ? Sizing.cheaper(waiting(workload), queued(workload)) : waiting(workload);
        // END SOLUTION
    }
    // BEGIN SOLUTION

    /** The servers wait for the provider, so the calls in flight decide their number. */
    static Payments.Plan waiting(Payments.Workload workload) {
        double calls = payments(workload) * workload.providerSeconds();
        int inZone = Sizing.withSpareZone(Sizing.machines(calls, Catalog.SERVER_CALLS_IN_FLIGHT));
        int whenSlow = Sizing.machines(calls * workload.providerSlowdown(), Catalog.SERVER_CALLS_IN_FLIGHT);
        int servers = Math.max(serversForRequests(workload), Math.max(inZone, whenSlow));
        return with(servers, new Route.Primary(), payments(workload), workload);
    }

    /** Workers wait instead. They can be fully used, and need not keep up with the peak. */
    static Payments.Plan queued(Payments.Workload workload) {
        double backlogSeconds = workload.maxChargeDelaySeconds() - Catalog.QUEUE_DELAY_SECONDS;
        double drain = Draining.slowestRate(payments(workload), workload, backlogSeconds);
        int workers = Math.max(
                Sizing.withSpareZone(Draining.workers(drain, workload.providerSeconds())),
                Draining.workers(drain, workload.providerSeconds() * workload.providerSlowdown()));
        int partitions = Sizing.machines(payments(workload), Catalog.PARTITION_REQUESTS_PER_SECOND);
        Route charge = new Route.Queued(Key.PAYMENT, true, partitions, workers, drain);
        return with(serversForRequests(workload), charge, drain, workload);
    }

    private static Payments.Plan with(int servers, Route charge, double chargesPerSecond, Payments.Workload workload) {
        double gigabytes = workload.storedGigabytes() * workload.growthFactor();
        double writes = payments(workload) + chargesPerSecond;
        DatabaseLoad ledger = new DatabaseLoad(gigabytes, writes, 0, statements(workload));
        Database database = ledger.cheapest(Engine.SQL, Key.PAYMENT, true);
        return new Payments.Plan(servers, database, new Route.Primary(), charge, new Route.AnyCopy());
    }

    private static int serversForRequests(Payments.Workload workload) {
        return Sizing.servers(2 * payments(workload) + statements(workload));
    }

    private static double payments(Payments.Workload workload) {
        return Sizing.perSecondAtPeak(workload.paymentsPerDay(), workload);
    }

    private static double statements(Payments.Workload workload) {
        return Sizing.perSecondAtPeak(workload.statementsPerDay(), workload);
    }
    // END SOLUTION
}
