package dev.assay.labs.raftkv;

import dev.assay.kit.port.Versioned;

/**
 * What the key/value machine answers to a {@link KeyCommand}.
 *
 * @param current the key's version and value after the command, whether or not the command wrote; not null
 * @param written whether the command wrote the value; false for every read
 */
public record KeyAnswer(Versioned<String> current, boolean written) {
    /** Throws {@link IllegalArgumentException} if there is no value. */
    public KeyAnswer {
        if (current == null || current.value() == null) {
            throw new IllegalArgumentException(
                    "a KeyAnswer needs a value; a key that was never written has version 0 and an empty string");
        }
    }
}
