package dev.assay.labs.payment;

import java.util.List;
import java.util.Map;

/**
 * The result of a reconciliation.
 *
 * <p>Conventions: The items are sorted by reference, then by payment (items without a payment last), then in the order
 * of {@link Finding}. A DUPLICATE_CHARGE, UNKNOWN_REFERENCE or BAD_LINE has a difference of 0.
 *
 * @param items the findings
 * @param netByCurrency the sum of net over all good lines by currency, refunds counting negative; currencies without a
 *     good line left out
 */
public record Reconciliation(List<Item> items, Map<String, Long> netByCurrency) {
    /**
     * One thing found.
     *
     * @param reference the order
     * @param paymentId which payment it is about; empty if about none
     * @param finding what it is
     * @param difference theirs - ours in minor units, where both have an amount in the same currency; otherwise 0
     */
    public record Item(String reference, String paymentId, Finding finding, long difference) {}
}
