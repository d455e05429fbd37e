package dev.assay.labs.keyvalue;

/**
 * A command that a client wants executed once.
 *
 * @param client a name that no other client has; the same for all commands of one client
 * @param number the command's sequence number, larger than those of all earlier commands of this client. Numbers may be
 *     skipped, and the first can be any {@code long}, including 0 and negative numbers
 * @param text what the application executes
 */
public record Command(String client, long number, String text) {}
