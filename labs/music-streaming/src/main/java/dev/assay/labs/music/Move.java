package dev.assay.labs.music;

/**
 * Moves an item. Nothing happens if there is no such item, or if it is to be placed after itself.
 *
 * @param itemId the item to move
 * @param afterItemId as in {@link Add}
 */
public record Move(String itemId, String afterItemId) implements Edit {}
