package dev.assay.labs.music;

/**
 * Adds a song to the playlist. Nothing happens if there is an item with this id.
 *
 * @param itemId the new item's id
 * @param songId the song
 * @param afterItemId the item that it is placed after. If this is {@code null}, it becomes the first item. If there is
 *     no such item, it becomes the last
 */
public record Add(String itemId, String songId, String afterItemId) implements Edit {}
