package dev.assay.kit.port;

/**
 * A payment to be made.
 *
 * @param reference the merchant's reference for it
 * @param cardToken the card; if empty, the buyer enters it on the provider's page
 * @param amount a positive amount
 * @param capture whether the money is to move at once; otherwise it is only reserved
 */
public record PspCreate(String reference, String cardToken, Money amount, boolean capture) {}
