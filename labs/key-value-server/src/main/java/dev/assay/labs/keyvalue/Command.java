package dev.assay.labs.keyvalue;

/**
 * A command that a client wants executed once.
 *
 * @param client a name that no other client has
 * @param number the command's sequence number, larger than those of all earlier commands of this client. Numbers may be
 *     skipped, and the first can be any {@code long}, including 0 and negative numbers
 * @param text what is to be done
 */
public record Command(String client, long number, String text) {}
