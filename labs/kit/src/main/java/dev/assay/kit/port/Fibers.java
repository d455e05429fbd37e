package dev.assay.kit.port;

/**
 * Synchronization between the requests of one process. These objects live in the process's memory, and are lost when it
 * crashes.
 */
public interface Fibers {
    /** A new promise that is not completed yet. */
    <T> Promise<T> promise();

    /** A new lock that is free. */
    Mutex mutex();

    /** Runs something on a fiber of its own, beginning when the caller next waits. */
    void spawn(String name, Runnable body);
}
