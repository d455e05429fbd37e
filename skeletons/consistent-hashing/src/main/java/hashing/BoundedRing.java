package hashing;

import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Ring;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;

/** Consistent hashing with bounded loads. */
final class BoundedRing implements BoundedLoad {
    private final Ring ring;
    private final int epsilonPercent;
    /** The number of keys on each node. The argument checks rely on it, so keep it up to date. */
    private final Map<String, Integer> loads = new HashMap<>();
    // Add a field for the node of each key here.

    BoundedRing(Ring ring, int epsilonPercent) {
        if (epsilonPercent < 1 || epsilonPercent > 10_000) {
            throw new IllegalArgumentException("epsilon is " + epsilonPercent + " %; it must be 1 to 10,000 %");
        }
        this.ring = Objects.requireNonNull(ring);
        this.epsilonPercent = epsilonPercent;
    }

    @Override
    public long capacity(long keys, int nodes) {
        // TODO Return (1 + epsilonPercent / 100) * keys / nodes, rounded up. Compute it exactly, with
        // integers: a double cannot represent 1.1.
        throw new UnsupportedOperationException("BoundedRing.capacity");
    }

    @Override
    public String assign(String key) {
        Objects.requireNonNull(key);
        if (loads.isEmpty()) {
            throw new IllegalStateException("there is no node");
        }
        // TODO Return the key's node if it has one. Otherwise, compute the capacity with this key included.
        // Place the key on the first node of its preference list whose load is below that, and return the node.
        throw new UnsupportedOperationException("BoundedRing.assign");
    }

    @Override
    public void release(String key) {
        Objects.requireNonNull(key);
        // TODO Forget the key, and lower its node's load. Throw NoSuchElementException if the key is not
        // assigned.
        throw new UnsupportedOperationException("BoundedRing.release");
    }

    @Override
    public int load(String node) {
        requireNode(node);
        // TODO Return the number of keys on the node.
        throw new UnsupportedOperationException("BoundedRing.load");
    }

    @Override
    public void addNode(String node) {
        // TODO Add the node to the ring, which refuses null and duplicates. Then record it in loads.
        throw new UnsupportedOperationException("BoundedRing.addNode");
    }

    @Override
    public Map<String, String> removeNode(String node) {
        requireNode(node);
        if (loads.size() == 1 && loads.get(node) > 0) {
            throw new IllegalStateException(node + " is the last node, and there are keys on it");
        }
        // TODO Remove the node from the ring and from loads. Place its keys again, oldest first, and return
        // the new node of each. No other key moves.
        throw new UnsupportedOperationException("BoundedRing.removeNode");
    }

    private void requireNode(String node) {
        if (!loads.containsKey(Objects.requireNonNull(node))) {
            throw new NoSuchElementException("there is no node " + node);
        }
    }
}
