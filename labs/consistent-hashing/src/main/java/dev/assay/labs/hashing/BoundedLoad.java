package dev.assay.labs.hashing;

import java.util.Map;

/**
 * Consistent hashing with bounded loads (Mirrokni, Thorup, Zadimoghaddam 2016): no node takes much more than its fair
 * share, however popular its part of the ring is. It records which node each key is assigned to, and has its own ring.
 *
 * <p>The cap is enforced only when a key is placed. Releasing a key or adding a node moves no keys, so a node may hold
 * more keys than the current cap.
 */
public interface BoundedLoad {
    /**
     * How many keys a node may hold: (1 + epsilon) * keys / nodes, computed exactly and rounded up. All nodes
     * count, and you may assume that each owns a position on the ring.
     *
     * @param keys how many keys there are in all, 0 to 10^12
     * @param nodes how many nodes there are, at least 1
     */
    long capacity(long keys, int nodes);

    /**
     * Places a key on the first node of its preference list (see {@link Ring#replicas}) that holds fewer keys than the
     * capacity. The capacity is computed with this key included in the total. A key that is already assigned stays
     * where it is, and nothing changes.
     *
     * @return the key's node
     * @throws IllegalStateException if there is no node
     */
    String assign(String key);

    /**
     * Forgets a key.
     *
     * @throws java.util.NoSuchElementException if the key is not assigned
     */
    void release(String key);

    /**
     * How many keys a node holds.
     *
     * @throws java.util.NoSuchElementException if there is no such node
     */
    int load(String node);

    /**
     * Adds a node of weight 1. No key moves.
     *
     * @throws IllegalArgumentException if it is there already
     */
    void addNode(String node);

    /**
     * Removes a node and reassigns its keys one at a time, in the order in which they were assigned. A key that moves
     * keeps its rank in that order. Each key is placed as {@link #assign} would place it, with the capacity for the
     * total number of keys and one node fewer. No other key moves.
     *
     * @return the new node of each key that moved
     * @throws java.util.NoSuchElementException if there is no such node
     * @throws IllegalStateException if it is the last node and keys are left; nothing changes then
     */
    Map<String, String> removeNode(String node);
}
