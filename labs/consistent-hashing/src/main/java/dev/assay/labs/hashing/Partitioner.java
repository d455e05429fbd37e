package dev.assay.labs.hashing;

/** Maps each key to the node that owns it. */
public interface Partitioner {
    /**
     * The node that owns a key.
     *
     * @throws IllegalStateException if there is no node
     */
    String owner(String key);
}
