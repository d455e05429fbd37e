package dev.assay.labs.keyvalue;

/**
 * A lock that clients on several machines share. Each client has an object of its own, and calls its methods in turns.
 * How a lock uses its key in the store is its own affair.
 */
public interface Lock {
    /**
     * Waits until the lock is this client's, however long that takes. While it waits it calls the store at most 60
     * times a second, reads and writes together, and it takes a free lock within a second.
     */
    void acquire();

    /** Gives the lock back. Only the client that has it calls this. It waits for no other client. */
    void release();
}
