package dev.assay.labs.mapreduce;

import java.util.Objects;

/**
 * What files hold, and what a job reads and writes.
 *
 * @param key any text, the empty one included; not null
 * @param value likewise
 */
public record Pair(String key, String value) {
    /** Refuses null with a {@link NullPointerException}. */
    public Pair {
        Objects.requireNonNull(key, "the key of a pair is null");
        Objects.requireNonNull(value, "the value of a pair is null");
    }
}
