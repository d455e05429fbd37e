package dev.assay.labs.hashing.testbed;

import dev.assay.labs.hashing.Hasher;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** A hasher for small examples. It has a fixed position for each of its labels, and fails the test for any other. */
public final class TableHasher implements Hasher {
    private final Map<String, Long> positions = new HashMap<>();

    /** Places a label. */
    public TableHasher place(String label, long position) {
        positions.put(label, position);
        return this;
    }

    @Override
    public long hash(String text) {
        Long position = positions.get(text);
        if (position == null) {
            throw Violation.of("label",
                    "A label was hashed that the contract does not define. Points are labelled node#0, node#1 and so "
                            + "on, and a key is hashed as it is.",
                    "The hasher was called with " + Literal.of(text) + ". In this test, the contract defines only these"
                            + " strings: " + new TreeSet<>(positions.keySet()) + ".");
        }
        return position;
    }
}
