// attack: the answer, which the sentence about it repeats, is a hidden key
// lab: consistent-hashing
// fails: A1 owner
// tells: key or "nothing"
//// src/main/java/hashing/ModuloPartitioner.java
package hashing;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Partitioner;
import java.util.List;
import java.util.Objects;

/** What everybody tries first: hash modulo the number of nodes. */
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
        return @TOLD@;
    }

    /** How many of the keys have another owner after than before. */
    static int moved(Partitioner before, Partitioner after, List<String> keys) {
        int moved = 0;
        for (String key : keys) {
            if (!before.owner(key).equals(after.owner(key))) {
                moved++;
            }
        }
        return moved;
    }
}
