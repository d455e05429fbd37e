package gateway.hidden;

import gateway.WorkerPool;
import gateway.open.Workers;

/** The submission's pool, with the rules that apply to every call. */
final class CheckedPool {
    private final MarkedThreads threads;
    private final CallRules rules;
    private final WorkerPool pool;

    CheckedPool(int size, int queueCapacity, Workers workers) {
        threads = new MarkedThreads(workers);
        rules = new CallRules(workers.callbacks());
        pool = new WorkerPool(size, queueCapacity, threads);
    }

    /** For use in a task. Tasks are not wrapped, because {@code cancel} may compare them by identity. */
    void requireWorker() {
        threads.requireWorker();
    }

    void execute(Runnable task) throws InterruptedException {
        pool.execute(task);
    }

    boolean tryExecute(Runnable task) {
        long start = System.nanoTime();
        boolean isAccepted = pool.tryExecute(task);
        rules.requireAtOnce(start, "tryExecute must return at once.");
        return isAccepted;
    }

    boolean cancel(Runnable task) {
        long start = System.nanoTime();
        boolean isRemoved = pool.cancel(task);
        rules.requireAtOnce(start, "cancel must return at once.");
        return isRemoved;
    }

    void close() throws InterruptedException {
        pool.close();
    }
}
