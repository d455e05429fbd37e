package dev.assay.kit.port;

/**
 * A transfer to a bank account, as the provider sees it.
 *
 * @param id the provider's id for it
 * @param reference the merchant's reference for it
 * @param status its current status
 * @param amount its amount
 */
public record PspTransfer(String id, String reference, TransferStatus status, Money amount) {}
