package dev.assay.labs.hashing;

import java.util.List;
import java.util.Map;

/**
 * Hash slots as in Redis Cluster: there are 16,384 of them, and each is explicitly assigned to a node. You choose which
 * slots move when nodes join and leave. No more slots may move than necessary, and afterwards the nodes' numbers of
 * slots differ by at most one.
 *
 * <p>Conventions: A node that joins gets its share, rounded down. No moves are reported for the first node to join or
 * the last to leave.
 */
public interface Slots {
    /** How many slots there are. */
    int COUNT = 16_384;

    /**
     * The slot of a key: CRC-16/XMODEM (polynomial 0x1021, initial value 0) of its UTF-8 bytes, modulo 16,384. A key's
     * <em>tag</em> is the text between its first <code>{</code> and the first <code>}</code> after that. If the key has
     * a tag that is not empty, only the tag is hashed, so keys with the same tag share a slot.
     */
    int slot(String key);

    /**
     * Adds a node; the first one gets all slots.
     *
     * @return the slots that move, all of them to the new node
     * @throws IllegalArgumentException if the node is there already
     */
    List<SlotMove> add(String node);

    /**
     * Removes a node.
     *
     * @return the slots that move, all of them away from this node
     * @throws java.util.NoSuchElementException if there is no such node
     */
    List<SlotMove> remove(String node);

    /**
     * The node that has a slot.
     *
     * @param slot its number, 0 to 16,383
     * @throws IllegalArgumentException if there is no such slot
     * @throws IllegalStateException if there is no node
     */
    String node(int slot);

    /** How many slots each node has; empty if there is no node. */
    Map<String, Integer> sizes();
}
