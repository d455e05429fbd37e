package gateway;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;

/**
 * A thread-safe pool of workers with a bounded queue. Idle workers take tasks from the queue in the order in which the tasks were
 * accepted, and run them in parallel. Every accepted task runs exactly once, unless it is canceled.
 *
 * <p>A task that throws a {@code RuntimeException} does not cost the pool a worker. Nor does one that leaves its interrupt flag set.
 *
 * <p>Conventions: a closed pool throws {@code RejectedExecutionException}, and not {@code IllegalStateException}.
 */
public final class WorkerPool {
    /**
     * Creates a pool that is ready for tasks.
     *
     * @param workers how many tasks run at once at most, at least 1
     * @param queueCapacity how many accepted tasks may wait for a worker, at least 1
     * @param factory creates every thread of the pool
     */
    public WorkerPool(int workers, int queueCapacity, ThreadFactory factory) {
        // TODO Add a queue, a lock and conditions, and start the workers with factory.newThread. Each worker
        // runs tasks from the queue, without holding the lock, until the pool is closed and the queue is
        // empty.
    }

    /**
     * Accepts a task, and waits for room if the queue is full.
     *
     * @throws RejectedExecutionException if the pool is closed, or as soon as it is closed during the wait
     * @throws InterruptedException if the thread is interrupted during the wait; the task is then not accepted
     */
    public void execute(Runnable task) throws InterruptedException {
        // TODO Wait until the queue has room or the pool is closed. Then add the task and wake a worker, or
        // throw.
        throw new UnsupportedOperationException("WorkerPool.execute");
    }

    /** Accepts a task and returns true, or returns false at once if the queue is full or the pool is closed. */
    public boolean tryExecute(Runnable task) {
        // TODO If the pool is open and the queue has room, add the task, wake a worker and return true.
        // Otherwise, return false.
        throw new UnsupportedOperationException("WorkerPool.tryExecute");
    }

    /** Removes a task from the queue, which makes room for another one. Returns false if it is not in the queue. */
    public boolean cancel(Runnable task) {
        // TODO Remove the task from the queue, wake a producer that waits for room, and return whether it was
        // there.
        throw new UnsupportedOperationException("WorkerPool.cancel");
    }

    /**
     * Stops accepting tasks. Returns when all accepted tasks have finished and all threads have ended. No task is interrupted.
     * It may be called repeatedly, and by several threads at once, but not by a task.
     */
    public void close() throws InterruptedException {
        // TODO Mark the pool as closed, and wake all waiting threads. Then release the lock and join the
        // workers.
        throw new UnsupportedOperationException("WorkerPool.close");
    }
}
