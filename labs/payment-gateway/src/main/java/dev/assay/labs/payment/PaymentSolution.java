package dev.assay.labs.payment;

import dev.assay.kit.Entry;

/** How the tests reach a solution. Every method gives a new object. */
@Entry("payment.Solution")
public interface PaymentSolution {
    /** Parses amounts and calculates with them. */
    MoneyCodec money();

    /** An empty ledger. */
    Ledger ledger();

    /**
     * One instance of the service. A new one is created whenever its process restarts. It must not call ports before
     * {@code start}.
     *
     * @param money reads amounts and computes fees; may be the reference solution's
     */
    PaymentService service(PaymentPorts ports, MoneyCodec money);

    /** Compares our orders with the provider's settlement file. */
    Reconciler reconciler();

    /** Answers to the capacity questions. */
    Estimates estimates();
}
