package dev.assay.labs.music;

/**
 * An entry in a playlist. A song can have several entries.
 *
 * @param itemId identifies the entry; never used for another entry of the same playlist
 * @param songId the song
 */
public record Item(String itemId, String songId) {}
