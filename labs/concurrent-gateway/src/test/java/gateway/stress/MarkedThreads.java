package gateway.stress;

import gateway.open.Workers;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** A thread factory that recognizes its threads, even if the pool renames them. */
public final class MarkedThreads implements ThreadFactory {
    @SuppressWarnings("ThreadLocalUsage") // Each factory has its own threads.
    private final ThreadLocal<Boolean> mark = new ThreadLocal<>();

    private final Workers workers;

    public MarkedThreads(Workers workers) {
        this.workers = workers;
    }

    @Override
    public Thread newThread(Runnable work) {
        return workers.newThread(() -> {
            mark.set(true);
            work.run();
        });
    }

    /** A loader that must run in one of these threads. */
    public Function<String, String> inWorker(Function<String, String> loader) {
        return key -> {
            requireWorker();
            return loader.apply(key);
        };
    }

    void requireWorker() {
        new CallRules(workers.callbacks())
                .require(
                        mark.get() != null,
                        "[shown] A task or a request's load ran in a thread that the pool's factory had not created.");
    }
}
