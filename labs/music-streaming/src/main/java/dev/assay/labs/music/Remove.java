package dev.assay.labs.music;

/**
 * Removes an item. Nothing happens if there is no such item.
 *
 * @param itemId the item to remove
 */
public record Remove(String itemId) implements Edit {}
