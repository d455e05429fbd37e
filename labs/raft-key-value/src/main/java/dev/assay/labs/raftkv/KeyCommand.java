package dev.assay.labs.raftkv;

/**
 * What the key/value machine executes. Keys and values are any texts, the empty one too, and never null. A key that was
 * never written has version 0 and an empty text.
 */
public sealed interface KeyCommand {
    /** The key that it is about. */
    String key();

    /** Reads a key, and changes nothing. */
    record Get(String key) implements KeyCommand {}

    /**
     * Writes a value if the key has exactly this version. The version then grows by 1, whatever the value is. Otherwise
     * nothing changes.
     */
    record Put(String key, String value, long version) implements KeyCommand {}
}
