package gateway.open;

import static gateway.open.Time.assertTakes;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.WorkerPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Examples for part C. */
final class WorkerPoolTest {
    private final Workers workers = new Workers();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void runs() throws Exception {
        WorkerPool pool = new WorkerPool(2, 1, workers);
        Call<Boolean> other = Call.run(() -> pool.execute(() -> done.add("x")));
        pool.execute(() -> done.add("y"));
        pool.execute(() -> done.add("z"));
        other.result();
        pool.close();
        assertEquals(3, done.size(), "Tasks that have run when close returns, of 3 that were accepted");
        workers.assertAllEnded();
    }

    @Test
    void cancels() throws Exception {
        WorkerPool pool = workers.busyPool(1);
        Runnable task = () -> done.add("canceled");
        assertTrue(pool.tryExecute(task), "tryExecute with an empty queue");
        assertFalse(pool.tryExecute(() -> done.add("rejected")), "tryExecute with a full queue of capacity 1");
        Call<Boolean> waiting = Call.run(() -> pool.execute(() -> done.add("waited")));
        assertTrue(pool.cancel(task), "cancel of a queued task");
        assertTakes("An execute that waits for room, after cancel has made room,", 0, waiting::result);
        pool.close();
        assertEquals(List.of("waited"), done, "Tasks that have run when close returns");
        cancelWhileWorkerWakes();
    }

    private void cancelWhileWorkerWakes() throws InterruptedException {
        WorkerPool pool = new WorkerPool(1, 1, workers);
        settle();
        Runnable task = () -> {};
        pool.execute(task);
        pool.cancel(task);
        settle();
        pool.execute(() -> done.add("later"));
        pool.close();
        assertTrue(done.contains("later"), "A worker that wakes up and finds no task must wait again.");
    }

    @Test
    void runsInParallel() throws Exception {
        WorkerPool pool = new WorkerPool(2, 2, workers);
        settle();
        pool.execute(() -> workers.callbacks().pause(500));
        pool.execute(() -> workers.callbacks().pause(500));
        assertTakes("close, while two workers each have a task of 500 ms,", 500, Call.run(pool::close)::result);
        assertFalse(pool.tryExecute(() -> {}), "tryExecute after close");
        assertThrows(RejectedExecutionException.class, () -> pool.execute(() -> {}), "execute after close");
    }

    @Test
    void keepsOrder() throws Exception {
        WorkerPool pool = workers.busyPool(2);
        pool.execute(() -> {
            done.add("fails");
            throw new IllegalStateException("this task fails on purpose");
        });
        pool.execute(() -> done.add("next"));
        pool.close();
        assertEquals(List.of("fails", "next"), done, "Tasks that one worker has run when close returns, in order");
    }

    @AfterEach
    void checkCallbacks() {
        workers.callbacks().assertNoViolation();
    }
}
