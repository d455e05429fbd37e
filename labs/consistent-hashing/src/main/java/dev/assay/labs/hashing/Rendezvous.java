package dev.assay.labs.hashing;

import java.util.List;

/**
 * Rendezvous hashing, also called highest random weight (Thaler, Ravishankar 1998). Every node bids for a key with
 * {@code hasher.hash(node + "/" + key)}. The highest unsigned bid wins, and the smallest node name breaks ties.
 *
 * <p>Conventions: A lookup, of the owner or of the winners, hashes at most once for each node.
 */
public interface Rendezvous extends Partitioner {
    /**
     * The winners, best first.
     *
     * @param count how many, at least 1; if there are fewer nodes, all of them are returned
     * @throws IllegalArgumentException if the count is less than 1
     */
    List<String> top(String key, int count);
}
