package gateway.open;

import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertFalse;

import gateway.WorkerPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

/** Creates the threads of a pool, and keeps track of them. */
public final class Workers implements ThreadFactory {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Callbacks callbacks = new Callbacks();

    /** The violations inside the pool's tasks. */
    public Callbacks callbacks() {
        return callbacks;
    }

    @Override
    public Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "worker-".concat(Integer.toString(threads.size())));
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    /** A pool whose only worker has just begun a task of one second. */
    public WorkerPool busyPool(int queueCapacity) throws InterruptedException {
        WorkerPool pool = new WorkerPool(1, queueCapacity, this);
        pool.execute(() -> callbacks.pause(1_000));
        settle();
        return pool;
    }

    public void assertAllEnded() {
        assertFalse(threads.isEmpty(), "[shown] The pool created no thread with its factory.");
        for (Thread thread : threads) {
            assertFalse(thread.isAlive(), "[shown] A worker was still alive when a call of close returned.");
        }
    }
}
