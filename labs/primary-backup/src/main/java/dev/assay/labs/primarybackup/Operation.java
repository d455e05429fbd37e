package dev.assay.labs.primarybackup;

import java.util.Objects;

/** What a client can ask of the store. Every key's value is the empty string at first. No component may be null. */
public sealed interface Operation {
    /** The key that the operation reads or changes. */
    String key();

    /** Returns the key's value. */
    record Get(String key) implements Operation {
        /** Rejects null. */
        public Get {
            Objects.requireNonNull(key, "key");
        }
    }

    /** Adds a text to the end of the key's value, and returns the new value. */
    record Append(String key, String text) implements Operation {
        /** Rejects null. */
        public Append {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(text, "text");
        }
    }
}
