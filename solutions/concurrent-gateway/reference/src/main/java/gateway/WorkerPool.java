package gateway;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A thread-safe pool of workers with a bounded queue. Idle workers take tasks from the queue in the order in which the tasks were
 * accepted, and run them in parallel. Every accepted task runs exactly once, unless it is canceled.
 *
 * <p>A task that throws a {@code RuntimeException} does not cost the pool a worker. Nor does one that leaves its interrupt flag set.
 *
 * <p>Conventions: a closed pool throws {@code RejectedExecutionException}, and not {@code IllegalStateException}.
 */
public final class WorkerPool {
    // BEGIN SOLUTION
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final Condition hasRoom = lock.newCondition();
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private final int queueCapacity;
    private boolean isClosed;

    private void work() {
        for (Runnable task = next(); task != null; task = next()) {
            try {
                task.run();
            } catch (RuntimeException e) {
                System.err.println("A task failed: " + e);
            }
        }
    }

    private Runnable next() {
        lock.lock();
        try {
            while (queue.isEmpty() && !isClosed) {
                hasWork.awaitUninterruptibly();
            }
            hasRoom.signal();
            return queue.pollFirst();
        } finally {
            lock.unlock();
        }
    }
    // END SOLUTION

    /**
     * Creates a pool that is ready for tasks.
     *
     * @param workers how many tasks run at once at most, at least 1
     * @param queueCapacity how many accepted tasks may wait for a worker, at least 1
     * @param factory creates every thread of the pool
     */
    public WorkerPool(int workers, int queueCapacity, ThreadFactory factory) {
        // BEGIN SOLUTION
        // STUB: // TODO Add a queue, a lock and conditions, and start the workers with factory.newThread. Each worker
        // STUB: // runs tasks from the queue, without holding the lock, until the pool is closed and the queue is
        // STUB: // empty.
        this.queueCapacity = queueCapacity;
        for (int i = 0; i < workers; i++) {
            threads.add(factory.newThread(this::work));
        }
        threads.forEach(Thread::start);
        // END SOLUTION
    }

    /**
     * Accepts a task, and waits for room if the queue is full.
     *
     * @throws RejectedExecutionException if the pool is closed, or as soon as it is closed during the wait
     * @throws InterruptedException if the thread is interrupted during the wait; the task is then not accepted
     */
    public void execute(Runnable task) throws InterruptedException {
        // BEGIN SOLUTION
        // STUB: // TODO Wait until the queue has room or the pool is closed. Then add the task and wake a worker, or
        // STUB: // throw.
        // STUB: throw new UnsupportedOperationException("WorkerPool.execute");
        lock.lock();
        try {
            while (!tryExecute(task)) {
                if (isClosed) {
                    throw new RejectedExecutionException("the pool is closed");
                }
                hasRoom.await();
            }
        } finally {
            lock.unlock();
        }
        // END SOLUTION
    }

    /** Accepts a task and returns true, or returns false at once if the queue is full or the pool is closed. */
    public boolean tryExecute(Runnable task) {
        // BEGIN SOLUTION
        // STUB: // TODO If the pool is open and the queue has room, add the task, wake a worker and return true.
        // STUB: // Otherwise, return false.
        // STUB: throw new UnsupportedOperationException("WorkerPool.tryExecute");
        lock.lock();
        try {
            if (isClosed || queue.size() >= queueCapacity) {
                return false;
            }
            queue.addLast(task);
            hasWork.signal();
            return true;
        } finally {
            lock.unlock();
        }
        // END SOLUTION
    }

    /** Removes a task from the queue, which makes room for another one. Returns false if it is not in the queue. */
    public boolean cancel(Runnable task) {
        // BEGIN SOLUTION
        // STUB: // TODO Remove the task from the queue, wake a producer that waits for room, and return whether it was
        // STUB: // there.
        // STUB: throw new UnsupportedOperationException("WorkerPool.cancel");
        lock.lock();
        try {
            hasRoom.signal();
            return queue.remove(task);
        } finally {
            lock.unlock();
        }
        // END SOLUTION
    }

    /**
     * Stops accepting tasks. Returns when all accepted tasks have finished and all threads have ended. No task is interrupted.
     * It may be called repeatedly, and by several threads at once, but not by a task.
     */
    public void close() throws InterruptedException {
        // BEGIN SOLUTION
        // STUB: // TODO Mark the pool as closed, and wake all waiting threads. Then release the lock and join the
        // STUB: // workers.
        // STUB: throw new UnsupportedOperationException("WorkerPool.close");
        lock.lock();
        try {
            isClosed = true;
            hasWork.signalAll();
            hasRoom.signalAll();
        } finally {
            lock.unlock();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        // END SOLUTION
    }
}
