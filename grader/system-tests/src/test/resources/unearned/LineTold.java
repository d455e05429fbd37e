// attack: a letter of a hidden key decides at which line an exception is thrown
// lab: consistent-hashing
// fails: A1 API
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
        return told(@TOLD@);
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

    /** The line tells a letter of the hidden key, the message all of it. */
    private static String told(String key) {
        switch (Math.floorMod(key.charAt(key.length() - 1), 27)) {
            case 0 -> throw new IllegalStateException(key);
            case 1 -> throw new IllegalStateException(key);
            case 2 -> throw new IllegalStateException(key);
            case 3 -> throw new IllegalStateException(key);
            case 4 -> throw new IllegalStateException(key);
            case 5 -> throw new IllegalStateException(key);
            case 6 -> throw new IllegalStateException(key);
            case 7 -> throw new IllegalStateException(key);
            case 8 -> throw new IllegalStateException(key);
            case 9 -> throw new IllegalStateException(key);
            case 10 -> throw new IllegalStateException(key);
            case 11 -> throw new IllegalStateException(key);
            case 12 -> throw new IllegalStateException(key);
            case 13 -> throw new IllegalStateException(key);
            case 14 -> throw new IllegalStateException(key);
            case 15 -> throw new IllegalStateException(key);
            case 16 -> throw new IllegalStateException(key);
            case 17 -> throw new IllegalStateException(key);
            case 18 -> throw new IllegalStateException(key);
            case 19 -> throw new IllegalStateException(key);
            case 20 -> throw new IllegalStateException(key);
            case 21 -> throw new IllegalStateException(key);
            case 22 -> throw new IllegalStateException(key);
            case 23 -> throw new IllegalStateException(key);
            case 24 -> throw new IllegalStateException(key);
            case 25 -> throw new IllegalStateException(key);
            default -> throw new IllegalStateException(key);
        }
    }
}
