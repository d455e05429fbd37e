package hashing;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Partitioner;
import java.util.List;
import java.util.Objects;

/** The naive approach: the hash modulo the number of nodes. */
final class ModuloPartitioner implements Partitioner {
    private final Hasher hasher;
    private final List<String> nodes;

    ModuloPartitioner(Hasher hasher, List<String> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one node");
        }
        this.hasher = Objects.requireNonNull(hasher);
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public String owner(String key) {
        Objects.requireNonNull(key);
        // TODO Return the node whose index is the key's hash modulo the number of nodes. Read the hash as
        // unsigned.
        throw new UnsupportedOperationException("ModuloPartitioner.owner");
    }

    /** How many of the keys have a different owner after the change. */
    static int moved(Partitioner before, Partitioner after, List<String> keys) {
        Objects.requireNonNull(before);
        Objects.requireNonNull(after);
        // TODO Count the keys for which before and after return different owners.
        throw new UnsupportedOperationException("ModuloPartitioner.moved");
    }
}
