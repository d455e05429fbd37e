package payment;

import dev.assay.kit.port.Money;
import dev.assay.labs.payment.Finding;
import dev.assay.labs.payment.OurCharge;
import dev.assay.labs.payment.Reconciler;
import dev.assay.labs.payment.Reconciliation;
import dev.assay.labs.payment.Reconciliation.Item;
import dev.assay.labs.payment.SettlementLine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares our books with the provider's. */
final class Matching implements Reconciler {
    @Override
    public Reconciliation reconcile(List<OurCharge> ours, List<SettlementLine> theirs, long cutoff) {
        Map<String, OurCharge> orders = byName(ours);
        require(theirs != null && theirs.stream().allMatch(line -> line != null), "a null list or line");
        // TODO Follow the four numbered rules of Reconciler.reconcile: set aside the bad lines, find the
        // charged payments, group them by reference, and compare them with the orders. Sort the items as
        // Reconciliation says.
        throw new UnsupportedOperationException("Matching.reconcile");
    }

    /** Our orders by id. Throws IllegalArgumentException for a null or a duplicate. */
    private static Map<String, OurCharge> byName(List<OurCharge> ours) {
        Map<String, OurCharge> orders = new TreeMap<>();
        require(ours != null, "no orders");
        for (OurCharge order : ours) {
            require(
                    order != null && orders.put(order.orderId(), order) == null,
                    "no order, or one that is there twice: " + order);
        }
        return orders;
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException(what);
        }
    }
}
