package gateway.open;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A call in a thread of its own. */
public final class Call<T> {
    private final FutureTask<T> task;
    private final Thread thread;

    /** A call without a result. */
    public interface Action {
        void run() throws Exception;
    }

    private Call(Callable<T> work) {
        task = new FutureTask<>(work);
        thread = new Thread(task);
    }

    public static <T> Call<T> start(Callable<T> work) {
        Call<T> call = new Call<>(work);
        call.thread.start();
        return call;
    }

    /** Starts a call whose result is true once it has returned. */
    public static Call<Boolean> run(Action action) {
        return start(() -> {
            action.run();
            return true;
        });
    }

    /** Makes the calls at the same time, and returns their results in the same order. */
    @SafeVarargs
    public static <T> List<T> together(Callable<T>... work) throws Exception {
        List<Call<T>> calls = new ArrayList<>();
        for (Callable<T> one : work) {
            calls.add(start(one));
        }
        List<T> results = new ArrayList<>();
        for (Call<T> call : calls) {
            results.add(call.result());
        }
        return results;
    }

    /** Waits for the call, and returns or throws what it did. */
    public T result() throws Exception {
        thread.join();
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }

    public boolean isDone() {
        return task.isDone();
    }

    public void interrupt() {
        thread.interrupt();
    }
}
