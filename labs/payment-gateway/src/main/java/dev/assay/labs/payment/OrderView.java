package dev.assay.labs.payment;

/**
 * An order, as clients see it.
 *
 * @param orderId its name
 * @param status its status
 * @param reason the provider's decline code if a response to {@code create} made the order FAILED. Events have no
 *     decline code. Otherwise any text or empty, never null
 * @param redirectUrl the page that the buyer must visit, while the order is PENDING for that reason; otherwise empty,
 *     never null
 */
public record OrderView(String orderId, OrderStatus status, String reason, String redirectUrl) {}
