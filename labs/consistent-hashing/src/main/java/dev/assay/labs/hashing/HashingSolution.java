package dev.assay.labs.hashing;

import dev.assay.kit.Entry;
import dev.assay.kit.SameProcess;
import java.util.List;

/**
 * The entry point for the tests. Every method returns a new object.
 *
 * <p>Any string can be a key or the name of a node. The caller may change a list after passing it, and this must not
 * affect the object that was created from it. A {@code null} argument is refused, and a call that is refused changes
 * nothing.
 *
 * <p>Conventions: Throughout this lab, a refusal has the type of exception that its method names, and {@code null}
 * causes a {@link NullPointerException}.
 */
@Entry("hashing.Solution")
@SameProcess
public interface HashingSolution {
    /**
     * The naive approach: the owner of a key is {@code nodes.get(hash mod n)}, with the hash read as unsigned.
     *
     * @param hasher gives the positions of keys
     * @param nodes the nodes; their order matters, and a name may occur more than once
     * @throws IllegalArgumentException if there is no node
     */
    Partitioner modulo(Hasher hasher, List<String> nodes);

    /** How many of the keys have a different owner in {@code after} than in {@code before}. */
    int moved(Partitioner before, Partitioner after, List<String> keys);

    /**
     * An empty ring.
     *
     * @param vnodesPerWeight points of a node of weight 1, at least 1
     * @throws IllegalArgumentException if {@code vnodesPerWeight} is less than 1
     */
    Ring ring(Hasher hasher, int vnodesPerWeight);

    /**
     * Bounded loads without nodes or keys.
     *
     * @param ring an empty ring for its own use
     * @param epsilonPercent how far above the mean a node may be filled, 1 to 10,000
     * @throws IllegalArgumentException if the percentage is out of range
     */
    BoundedLoad boundedLoad(Ring ring, int epsilonPercent);

    /** Jump consistent hash. */
    Jump jump();

    /**
     * Rendezvous hashing.
     *
     * @param nodes the nodes, all distinct, in any order
     * @throws IllegalArgumentException if there is no node
     */
    Rendezvous rendezvous(Hasher hasher, List<String> nodes);

    /**
     * Maglev's table.
     *
     * @param backends the backends, all distinct, in any order
     * @param tableSize M, a prime that is at least the number of backends
     * @throws IllegalArgumentException if there is no backend, or M is no such prime
     */
    Maglev maglev(Hasher hasher, List<String> backends, int tableSize);

    /** Hash slots without nodes. */
    Slots slots();
}
