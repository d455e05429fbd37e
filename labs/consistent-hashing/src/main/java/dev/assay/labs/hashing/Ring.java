package dev.assay.labs.hashing;

import java.util.List;

/**
 * A hash ring with virtual nodes. A node of weight w has {@code vnodesPerWeight * w} points. Its point i, counted from
 * 0, is at {@code hasher.hash(node + "#" + i)}. A key is at {@code hasher.hash(key)}.
 *
 * <p><b>The clockwise rule.</b> A key is owned by the first point at or after it, walking clockwise: a key that lies
 * exactly on a point belongs to it, and after the last point of the circle comes the first.
 *
 * <p><b>Collisions.</b> Where points of several nodes share a position, the node that is smallest by
 * {@link String#compareTo} owns it. When that node leaves, the position passes to the remaining ones. So ownership
 * depends on the set of nodes and weights alone, not on the order in which they were added. Points of one node that
 * share a position count as one.
 *
 * <p><b>Cost.</b> A lookup searches in logarithmic time, and a preference list walks no further than it must.
 *
 * <p>Conventions: A lookup hashes once. Adding or removing hashes each of the node's points at most once. It returns at
 * most one arc for each point of the node, and none for the first node to join or the last to leave. {@link #nodes} is
 * ascending by {@link String#compareTo}.
 */
public interface Ring extends Partitioner {
    /**
     * Adds a node.
     *
     * @param node its name
     * @param weight multiplies the number of points that the node gets, at least 1
     * @return the arcs whose owner changes, in any order, each with its old owner as source and the new node as target.
     *     They are pairwise disjoint and cover exactly the positions that change. Adjacent arcs with the same source
     *     may be merged.
     * @throws IllegalArgumentException if the weight is less than 1 or the node is on the ring already
     */
    List<Arc> add(String node, int weight);

    /** Adds a node of weight 1; see {@link #add(String, int)}. */
    default List<Arc> add(String node) {
        return add(node, 1);
    }

    /**
     * Removes a node with all its points.
     *
     * @return the arcs whose owner changes, as for {@link #add(String, int)}: the source is this node
     * @throws java.util.NoSuchElementException if there is no such node
     */
    List<Arc> remove(String node);

    /**
     * The preference list of a key: the distinct owners of the points clockwise from the key, in that order, starting
     * with the key's owner.
     *
     * @param count how many are wanted, at least 1; if there are fewer different owners on the ring, all of them
     * @throws IllegalArgumentException if the count is less than 1
     * @throws IllegalStateException if there is no node
     */
    List<String> replicas(String key, int count);

    /** All nodes on the ring, each once. */
    List<String> nodes();
}
