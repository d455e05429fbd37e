package hashing;

import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Ring;
import java.util.List;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.TreeMap;

/** A hash ring with virtual nodes. */
final class HashRing implements Ring {
    private final Hasher hasher;
    private final int vnodesPerWeight;
    /** The weight of each node on the ring. The argument checks rely on it, so keep it up to date. */
    private final NavigableMap<String, Integer> weights = new TreeMap<>();
    // Add a field for the points of the ring here.

    HashRing(Hasher hasher, int vnodesPerWeight) {
        if (vnodesPerWeight < 1) {
            throw new IllegalArgumentException("a node needs at least one point, not " + vnodesPerWeight);
        }
        this.hasher = Objects.requireNonNull(hasher);
        this.vnodesPerWeight = vnodesPerWeight;
    }

    @Override
    public List<Arc> add(String node, int weight) {
        Objects.requireNonNull(node);
        if (weight < 1) {
            throw new IllegalArgumentException("weight " + weight + " of " + node + " is less than 1");
        }
        if (weights.containsKey(node)) {
            throw new IllegalArgumentException(node + " is on the ring already");
        }
        // TODO Step B: Record the node in weights, put its points on the ring, and return an empty list. Step
        // C: Return the arcs that the node takes over, each with its previous owner.
        throw new UnsupportedOperationException("HashRing.add");
    }

    @Override
    public List<Arc> remove(String node) {
        Objects.requireNonNull(node);
        if (!weights.containsKey(node)) {
            throw new NoSuchElementException(node + " is not on the ring");
        }
        // TODO Step B: Remove the node from weights, take its points off the ring, and return an empty list.
        // Step C: Return the arcs that the node owned, each with its new owner.
        throw new UnsupportedOperationException("HashRing.remove");
    }

    @Override
    public String owner(String key) {
        Objects.requireNonNull(key);
        requireNodes();
        // TODO Hash the key, and return the owner of the first point at or after that position, clockwise.
        throw new UnsupportedOperationException("HashRing.owner");
    }

    @Override
    public List<String> replicas(String key, int count) {
        Objects.requireNonNull(key);
        if (count < 1) {
            throw new IllegalArgumentException(count + " replicas are wanted; it must be at least 1");
        }
        requireNodes();
        // TODO Walk clockwise from the key's position, and collect the owner of each point, each node once.
        // Stop at count nodes, or after one full turn.
        throw new UnsupportedOperationException("HashRing.replicas");
    }

    @Override
    public List<String> nodes() {
        // TODO Return a new list of the nodes' names, in ascending order.
        throw new UnsupportedOperationException("HashRing.nodes");
    }

    private void requireNodes() {
        if (weights.isEmpty()) {
            throw new IllegalStateException("there is no node on the ring");
        }
    }
}
