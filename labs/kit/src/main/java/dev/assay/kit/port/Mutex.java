package dev.assay.kit.port;

/** A lock that can be held across a port call. It is not reentrant: a holder that locks it again waits forever. */
public interface Mutex {
    /** Waits until the lock is free, and takes it. Waiters get it in the order in which they asked. */
    void lock();

    /**
     * Releases the lock.
     *
     * @throws IllegalStateException if nobody holds it
     */
    void unlock();
}
