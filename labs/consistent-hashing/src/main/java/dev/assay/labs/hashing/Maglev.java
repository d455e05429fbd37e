package dev.assay.labs.hashing;

import java.util.List;

/**
 * Maglev's lookup table (Eisenbud et al. 2016). With M entries, backend b walks a permutation of the entries that
 * starts at {@code hash(b + "#offset") mod M} and advances by {@code hash(b + "#skip") mod (M - 1) + 1}, with both
 * hashes read as unsigned. The backends take turns in ascending order of their names. Each takes the next free entry of
 * its permutation, until the table is full. A key's owner is entry {@code hash(key) mod M}.
 */
public interface Maglev extends Partitioner {
    /** The table: M names. */
    List<String> table();
}
