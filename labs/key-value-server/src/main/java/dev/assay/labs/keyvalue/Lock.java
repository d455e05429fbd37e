package dev.assay.labs.keyvalue;

/**
 * A lock that clients on several machines share. Each client has its own object, and calls {@code acquire} and
 * {@code release} alternately. You decide what a lock keeps in the store.
 *
 * <p>Conventions: A lock uses its name as its only key. While {@code acquire} waits, it calls the store at most 60 times
 * a second, and it takes a free lock within a second.
 */
public interface Lock {
    /** Waits until this client holds the lock, however long that takes. It pauses between polls. */
    void acquire();

    /** Releases the lock. Only the client that holds it calls this. It waits for no other client. */
    void release();
}
