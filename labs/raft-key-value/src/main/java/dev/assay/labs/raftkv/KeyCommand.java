package dev.assay.labs.raftkv;

/**
 * A command for the key/value machine. Keys and values can be any strings, including the empty string, but never null.
 * A key that was never written has version 0 and an empty string.
 */
public sealed interface KeyCommand {
    /** The key that the command reads or writes. */
    String key();

    /** Reads a key, and changes nothing. */
    record Get(String key) implements KeyCommand {}

    /**
     * Writes a value if the key has exactly this version. The version then grows by 1, whatever the value is. Otherwise
     * nothing changes.
     */
    record Put(String key, String value, long version) implements KeyCommand {}
}
