package hashing;

import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Ring;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;

/** Consistent hashing with bounded loads. */
final class BoundedRing implements BoundedLoad {
    private final Ring ring;
    private final int epsilonPercent;
    /** The number of keys on each node. The argument checks rely on it, so keep it up to date. */
    private final Map<String, Integer> loads = new HashMap<>();
    // BEGIN SOLUTION
    // STUB: // Add a field for the node of each key here.
    /** Which node each key is on, in the order in which keys were assigned. */
    private final Map<String, String> places = new LinkedHashMap<>();
    // END SOLUTION

    BoundedRing(Ring ring, int epsilonPercent) {
        if (epsilonPercent < 1 || epsilonPercent > 10_000) {
            throw new IllegalArgumentException("epsilon is " + epsilonPercent + " %; it must be 1 to 10,000 %");
        }
        this.ring = Objects.requireNonNull(ring);
        this.epsilonPercent = epsilonPercent;
    }

    @Override
    public long capacity(long keys, int nodes) {
        // BEGIN SOLUTION
        // STUB: // TODO Return (1 + epsilonPercent / 100) * keys / nodes, rounded up. Compute it exactly, with
        // STUB: // integers: a double cannot represent 1.1.
        // STUB: throw new UnsupportedOperationException("BoundedRing.capacity");
        long hundredNodes = 100L * nodes;
        return ((100L + epsilonPercent) * keys + hundredNodes - 1) / hundredNodes;
        // END SOLUTION
    }

    @Override
    public String assign(String key) {
        // BEGIN SOLUTION
        // STUB: Objects.requireNonNull(key);
        // STUB: if (loads.isEmpty()) {
        // STUB:     throw new IllegalStateException("there is no node");
        // STUB: }
        // STUB: // TODO Return the key's node if it has one. Otherwise, compute the capacity with this key included.
        // STUB: // Place the key on the first node of its preference list whose load is below that, and return the node.
        // STUB: throw new UnsupportedOperationException("BoundedRing.assign");
        String place = places.get(key);
        if (place == null) {
            if (loads.isEmpty()) {
                throw new IllegalStateException("there is no node");
            }
            place = place(key, places.size() + 1L);
        }
        return place;
        // END SOLUTION
    }

    @Override
    public void release(String key) {
        // BEGIN SOLUTION
        // STUB: Objects.requireNonNull(key);
        // STUB: // TODO Forget the key, and lower its node's load. Throw NoSuchElementException if the key is not
        // STUB: // assigned.
        // STUB: throw new UnsupportedOperationException("BoundedRing.release");
        String place = places.remove(Objects.requireNonNull(key));
        if (place == null) {
            throw new NoSuchElementException("the key " + key + " has no place");
        }
        loads.merge(place, -1, Integer::sum);
        // END SOLUTION
    }

    @Override
    public int load(String node) {
        requireNode(node);
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of keys on the node.
        // STUB: throw new UnsupportedOperationException("BoundedRing.load");
        return loads.get(node);
        // END SOLUTION
    }

    @Override
    public void addNode(String node) {
        // BEGIN SOLUTION
        // STUB: // TODO Add the node to the ring, which refuses null and duplicates. Then record it in loads.
        // STUB: throw new UnsupportedOperationException("BoundedRing.addNode");
        ring.add(node);
        loads.put(node, 0);
        // END SOLUTION
    }

    @Override
    public Map<String, String> removeNode(String node) {
        requireNode(node);
        // BEGIN SOLUTION
        // STUB: if (loads.size() == 1 && loads.get(node) > 0) {
        // STUB:     throw new IllegalStateException(node + " is the last node, and there are keys on it");
        // STUB: }
        // STUB: // TODO Remove the node from the ring and from loads. Place its keys again, oldest first, and return
        // STUB: // the new node of each. No other key moves.
        // STUB: throw new UnsupportedOperationException("BoundedRing.removeNode");
        if (loads.size() == 1 && !places.isEmpty()) {
            throw new IllegalStateException(node + " is the last node, and there are keys on it");
        }
        ring.remove(node);
        loads.remove(node);
        List<String> homeless = new ArrayList<>();
        places.forEach((key, place) -> {
            if (place.equals(node)) {
                homeless.add(key);
            }
        });
        Map<String, String> moves = new LinkedHashMap<>();
        for (String key : homeless) {
            moves.put(key, place(key, places.size()));
        }
        return moves;
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private String place(String key, long keys) {
        long capacity = capacity(keys, loads.size());
        for (int wanted = 1; ; wanted = Math.min(2 * wanted, loads.size())) {
            for (String node : ring.replicas(key, wanted)) {
                if (loads.get(node) < capacity) {
                    loads.merge(node, 1, Integer::sum);
                    places.put(key, node);
                    return node;
                }
            }
        }
    }
    // END SOLUTION

    private void requireNode(String node) {
        if (!loads.containsKey(Objects.requireNonNull(node))) {
            throw new NoSuchElementException("there is no node " + node);
        }
    }
}
