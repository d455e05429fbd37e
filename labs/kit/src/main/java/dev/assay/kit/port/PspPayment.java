package dev.assay.kit.port;

/**
 * A payment, as the provider sees it.
 *
 * @param id the provider's id for it
 * @param reference the merchant's reference for it
 * @param status its current status
 * @param amount its amount
 * @param refundedMinor how much of it was refunded, in minor units
 * @param redirectUrl where the buyer has to go; empty if there is no redirect
 * @param declineCode why it was refused, empty if it was not
 */
public record PspPayment(
        String id,
        String reference,
        PspStatus status,
        Money amount,
        long refundedMinor,
        String redirectUrl,
        String declineCode) {}
