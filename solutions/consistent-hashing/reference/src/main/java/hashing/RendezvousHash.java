package hashing;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Rendezvous;
import java.util.ArrayList;
import java.util.Comparator;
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
        // BEGIN SOLUTION
        // STUB: Objects.requireNonNull(key);
        // STUB: // TODO Return the node with the highest unsigned bid for the key. The smallest name breaks ties.
        // STUB: throw new UnsupportedOperationException("RendezvousHash.owner");
        return top(key, 1).getFirst();
        // END SOLUTION
    }

    @Override
    public List<String> top(String key, int count) {
        if (count < 1) {
            throw new IllegalArgumentException(count + " winners are wanted; it must be at least 1");
        }
        Objects.requireNonNull(key);
        // BEGIN SOLUTION
        // STUB: // TODO Compute each node's bid once, and return the count highest bidders, best first.
        // STUB: throw new UnsupportedOperationException("RendezvousHash.top");
        List<Bid> bids = new ArrayList<>();
        for (String node : nodes) {
            bids.add(new Bid(node, hasher.hash(node + "/" + key)));
        }
        bids.sort(Comparator.comparing(Bid::amount, Long::compareUnsigned).reversed().thenComparing(Bid::node));
        return bids.stream().limit(count).map(Bid::node).toList();
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private record Bid(String node, long amount) {}
    // END SOLUTION
}
