package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * A payment gateway. Each payment is two requests, {@code accept} and {@code charge}.
 *
 * <ul>
 *   <li>{@code accept} records the payment, with one write in a transaction. It cannot wait in a queue.
 *   <li>{@code charge} calls the card provider, and records the outcome with one write in a transaction. The machine
 *       that makes the call waits for its answer.
 *   <li>{@code statement} reads a merchant's payments. It may be 5 s old, and has no popular entries.
 * </ul>
 *
 * <p>The first two know both keys. A statement knows only the merchant.
 *
 * <p>The disturbances are a lost zone, a slow provider, and a hot key: one merchant has a sale.
 */
public final class Payments {
    private Payments() {}

    /**
     * Today's demand.
     *
     * @param paymentsPerDay from 15,000,000 to 150,000,000
     * @param statementsPerDay from 2,000,000 to 15,000,000
     * @param storedGigabytes from 1,000 to 9,000
     * @param providerSeconds how long a call to the provider normally takes, from 0.2 to 0.6
     * @param providerSlowdown how many times as long a call to a slow provider takes, from 5 to 25
     * @param topMerchantShare the share of the payments that the hot merchant gets, from 0.2 to 0.45
     * @param maxChargeDelaySeconds how long a charge may wait in a queue, from 120 to 600, or 0 in a strict workload
     * @param peakFactor from 3 to 7
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double paymentsPerDay,
            double statementsPerDay,
            double storedGigabytes,
            double providerSeconds,
            double providerSlowdown,
            double topMerchantShare,
            double maxChargeDelaySeconds,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     * @param database sharded by {@link Key#PAYMENT} or {@link Key#MERCHANT}
     * @param accept the route of the operation {@code accept}
     * @param charge the route of the operation {@code charge}
     * @param statement the route of the operation {@code statement}
     */
    public record Plan(int servers, Database database, Route accept, Route charge, Route statement) implements Priced {
        public Plan {
            Objects.requireNonNull(database, "database");
            Objects.requireNonNull(accept, "accept");
            Objects.requireNonNull(charge, "charge");
            Objects.requireNonNull(statement, "statement");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers
                    + database.dollarsPerMonth()
                    + accept.dollarsPerMonth()
                    + charge.dollarsPerMonth()
                    + statement.dollarsPerMonth();
        }
    }
}
