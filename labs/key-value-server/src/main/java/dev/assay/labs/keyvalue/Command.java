package dev.assay.labs.keyvalue;

/**
 * Something that a client wants done once.
 *
 * @param client a name that no other client has
 * @param number which command of this client it is: larger than those of all its commands before; numbers may be left
 *     out, and the first can be any {@code long}, including 0 and negative numbers
 * @param text what is to be done
 */
public record Command(String client, long number, String text) {}
