package dev.assay.labs.mapreduce;

import java.util.Objects;

/**
 * A key and a value. Files hold pairs, and a job reads and writes them.
 *
 * @param key any string, including the empty string; not null
 * @param value any string, including the empty string; not null
 */
public record Pair(String key, String value) {
    /** Refuses null with a {@link NullPointerException}. */
    public Pair {
        Objects.requireNonNull(key, "the key of a pair is null");
        Objects.requireNonNull(value, "the value of a pair is null");
    }
}
