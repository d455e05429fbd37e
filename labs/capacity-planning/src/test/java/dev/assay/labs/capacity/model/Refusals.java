package dev.assay.labs.capacity.model;

import dev.assay.simulator.FixedText;
import java.util.Optional;

/** Keeps the first failure among checks that need no load. */
final class Refusals {
    private Optional<Breach> first = Optional.empty();

    /** @param details a format for the values */
    @SuppressWarnings("AnnotateFormatMethod") // Students' projects do not have that annotation.
    void require(boolean holds, String rule, String statement, String details, Object... values) {
        if (!holds && first.isEmpty()) {
            first = Optional.of(new Breach(rule, statement, details.formatted(values)));
        }
    }

    /** @param what fixed text, such as "servers" */
    void requireSome(int count, String what) {
        require(count >= 1, "range", FixedText.of("The number of ", what, " was below 1."), "It was %d.", count);
    }

    Optional<Breach> first() {
        return first;
    }
}
