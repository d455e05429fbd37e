package dev.assay.labs.keyvalue;

/**
 * A lock that clients on several machines share. Each client has its own object, and calls {@code acquire} and
 * {@code release} alternately. You decide how a lock uses its key in the store.
 */
public interface Lock {
    /**
     * Waits until this client holds the lock, however long that takes. While it waits it calls the store at most 60
     * times a second, reads and writes together, and it takes a free lock within a second.
     */
    void acquire();

    /** Releases the lock. Only the client that holds it calls this. It waits for no other client. */
    void release();
}
