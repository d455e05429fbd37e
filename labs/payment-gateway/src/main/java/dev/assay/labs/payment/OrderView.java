package dev.assay.labs.payment;

/**
 * An order, as clients see it.
 *
 * <p>Conventions: If a response to {@code create} made the order FAILED, the reason is the provider's decline code;
 * events have none. No text is null, and only a PENDING order has a redirect URL.
 *
 * @param orderId its name
 * @param status its status
 * @param reason why the order has this status; may be empty
 * @param redirectUrl the page that the buyer must visit, while the order is PENDING for that reason; otherwise empty
 */
public record OrderView(String orderId, OrderStatus status, String reason, String redirectUrl) {}
