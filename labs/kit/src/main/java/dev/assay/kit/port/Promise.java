package dev.assay.kit.port;

/**
 * A value that becomes available later.
 *
 * @param <T> the type of the value
 */
public interface Promise<T> {
    /**
     * Waits for the value.
     *
     * @throws RuntimeException what it was {@link #fail failed} with
     */
    T await();

    /** Completes the promise. Nothing happens if it has already completed or failed. */
    void complete(T value);

    /**
     * Fails the promise: all current and future waiters get this exception. Nothing happens if it has already completed
     * or failed.
     */
    void fail(RuntimeException failure);

    /** Whether the promise has completed or failed. */
    boolean isDone();
}
