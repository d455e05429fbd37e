package dev.assay.labs.payment;

import dev.assay.kit.port.Money;

/**
 * An order in our books.
 *
 * @param orderId its name, the reference at the provider
 * @param status its status
 * @param amount the order's amount
 * @param lastChange when its status changed last, milliseconds
 */
public record OurCharge(String orderId, OrderStatus status, Money amount, long lastChange) {}
