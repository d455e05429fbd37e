package dev.assay.labs.routing;

/**
 * A chat message, which is already stored elsewhere. A device that misses it fetches it later.
 *
 * @param id unique among all messages; ids are in no particular order
 * @param text what the sender wrote
 */
public record Message(long id, String text) {}
