package dev.assay.labs.hashing.testbed;

import dev.assay.labs.hashing.BoundedLoad;

/** The capacity by which tests judge placements. */
public final class Capacities {
    private Capacities() {}

    /**
     * The exact capacity, or the solution's if that is up to two higher. A rounding mistake then fails only the tests of
     * {@code capacity()}.
     *
     * @param unused a new object, so that no earlier call can affect its answer
     */
    public static long tolerated(BoundedLoad unused, int percent, int keys, int nodes) {
        long exact = Math.ceilDiv((100L + percent) * keys, 100L * nodes);
        long stated = unused.capacity(keys, nodes);
        return stated > exact && stated <= exact + 2 ? stated : exact;
    }
}
