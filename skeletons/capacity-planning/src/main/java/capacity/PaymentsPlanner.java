package capacity;

import dev.assay.labs.capacity.*;

/** Plans a payment gateway. */
final class PaymentsPlanner {
    private PaymentsPlanner() {}

    static Payments.Plan plan(Payments.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // Database database = new Database(Engine.SQL, Key.PAYMENT, 7, 2, true);
        // return new Payments.Plan(8, database, new Route.Primary(), new Route.Primary(), new Route.AnyCopy());
        throw new UnsupportedOperationException("PaymentsPlanner.plan");
    }
}
