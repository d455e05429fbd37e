package dev.assay.labs.shards;

import dev.assay.kit.port.Versioned;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** A group's answer. {@link GroupOperation} specifies the answer for each case. */
public sealed interface GroupAnswer {
    /** A key's value and version, for a {@code Get}. */
    record Found(Versioned<String> value) implements GroupAnswer {}

    /**
     * The shard is frozen.
     *
     * @param data the keys that came with the shard or were written to it since, and no others; an unmodifiable copy
     */
    record Frozen(Map<String, Versioned<String>> data) implements GroupAnswer {
        /** Copies the data. */
        public Frozen {
            data = Collections.unmodifiableMap(new TreeMap<>(data));
        }
    }

    /** A {@code Put}, {@code Install} or {@code Delete} has had its effect. */
    record Applied() implements GroupAnswer {}

    /** The operation does not fit the key's version, or the shard's state and number. */
    record Refused() implements GroupAnswer {}

    /** This group does not serve the key's shard at present. */
    record NotHere() implements GroupAnswer {}
}
