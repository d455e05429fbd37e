package gateway.stress;

import static gateway.open.Time.settle;

import gateway.WorkerPool;
import gateway.open.Workers;

/** The submission's pool, with the rules that apply to every call. */
public final class CheckedPool {
    private final MarkedThreads threads;
    private final CallRules rules;
    private final WorkerPool pool;

    public CheckedPool(int size, int queueCapacity, Workers workers) {
        threads = new MarkedThreads(workers);
        rules = new CallRules(workers.callbacks());
        pool = new WorkerPool(size, queueCapacity, threads);
    }

    /** A pool whose only worker has just begun a task of one second. */
    public static CheckedPool busy(int queueCapacity, Workers workers) throws InterruptedException {
        CheckedPool pool = new CheckedPool(1, queueCapacity, workers);
        pool.execute(() -> workers.callbacks().pause(1_000));
        settle();
        return pool;
    }

    /** For use in a task. Tasks are not wrapped, because {@code cancel} may compare them by identity. */
    void requireWorker() {
        threads.requireWorker();
    }

    public void execute(Runnable task) throws InterruptedException {
        pool.execute(task);
    }

    public boolean tryExecute(Runnable task) {
        return rules.atOnce(() -> pool.tryExecute(task), "[shown] tryExecute did not return at once.");
    }

    public boolean cancel(Runnable task) {
        return rules.atOnce(() -> pool.cancel(task), "[shown] cancel did not return at once.");
    }

    public void close() throws InterruptedException {
        pool.close();
    }
}
