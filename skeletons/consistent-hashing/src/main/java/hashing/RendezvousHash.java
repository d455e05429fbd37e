package hashing;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Rendezvous;
import java.util.List;
import java.util.Objects;

/** Rendezvous hashing: the highest bid wins. */
final class RendezvousHash implements Rendezvous {
    private final Hasher hasher;
    private final List<String> nodes;

    RendezvousHash(Hasher hasher, List<String> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one node");
        }
        this.hasher = Objects.requireNonNull(hasher);
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public String owner(String key) {
        Objects.requireNonNull(key);
        // TODO Return the node with the highest unsigned bid for the key. The smallest name breaks ties.
        throw new UnsupportedOperationException("RendezvousHash.owner");
    }

    @Override
    public List<String> top(String key, int count) {
        if (count < 1) {
            throw new IllegalArgumentException(count + " winners are wanted; it must be at least 1");
        }
        Objects.requireNonNull(key);
        // TODO Compute each node's bid once, and return the count highest bidders, best first.
        throw new UnsupportedOperationException("RendezvousHash.top");
    }
}
