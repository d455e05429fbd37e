package dev.assay.labs.music;

import java.util.Optional;

/**
 * Keeps entries by path up to a capacity. You choose which entries it keeps, and it does not check whether they are
 * fresh. It is used by one fiber at a time, and never waits. Each method takes amortised constant or logarithmic time.
 *
 * <p>Limits: On the testbed's workloads, the cache must reach a fraction of the hits of a cache that knows the future:
 * 0.55 when tastes are steady, and 0.45 when they change while a crawler runs. Full points need 0.58 for the latter.
 */
public interface SegmentCache {
    /**
     * The entry that was last put for a path, if it is kept. Counts as a use.
     *
     * @throws IllegalArgumentException if the path is {@code null}
     */
    Optional<CacheEntry> get(String path);

    /**
     * Puts an entry. It may be refused if another entry would have to be evicted for it, and must be kept otherwise.
     * The previous entry for the path is gone in any case.
     *
     * @throws IllegalArgumentException if an argument is {@code null}
     */
    void put(String path, CacheEntry entry);

    /** The total weight of the entries, at most the capacity. */
    long usedBytes();
}
