package gateway.hidden;

import static gateway.open.Time.assertTakes;
import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.WorkerPool;
import gateway.open.Call;
import gateway.open.Workers;
import gateway.stress.CallRules;
import gateway.stress.CheckedPool;
import gateway.stress.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Part C. A scene with a plain {@link WorkerPool} cannot have the {@link CallRules}. */
final class PoolChecks {
    private final Workers workers = new Workers();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void orderAndFailures() throws Exception {
        CheckedPool pool = CheckedPool.busy(3, workers);
        assertTrue(
                pool.tryExecute(() -> done.add("first")),
                "[shown] tryExecute refused a task although the queue had room.");
        assertTrue(
                pool.tryExecute(() -> {
                    throw new IllegalStateException("planned");
                }),
                "[shown] tryExecute refused a task although the queue had room.");
        assertTrue(
                pool.tryExecute(() -> done.add("last")),
                "[shown] tryExecute refused a task although one place in the queue was free.");
        assertFalse(
                pool.tryExecute(() -> done.add("excess")),
                "[shown] tryExecute accepted a task although queueCapacity accepted tasks were waiting.");
        pool.close();
        assertEquals(
                List.of("first", "last"),
                done,
                "[shown] When close returned, the queued tasks had not all run in order. One of them throws an exception.");
        Scenario.oneIn(12, () -> new PoolWaits(workers).largePool());
    }

    @Test
    void allWorkersInParallel() throws Exception {
        WorkerPool pool = new WorkerPool(3, 4, workers);
        settle();
        for (int i = 0; i < 4; i++) {
            pool.execute(() -> {
                done.add("begun");
                workers.callbacks().pause(1_000);
            });
        }
        settle();
        assertEquals(
                3,
                done.size(),
                "[shown] After a burst of tasks, the number of running tasks differed from the number of workers.");
        pool.close();
        assertEquals(
                4,
                done.size(),
                "[shown] When close returned, the tasks that had run were not exactly the accepted ones.");
        Scenario.oneIn(4, () -> new PoolWaits(workers).longWaits());
        Scenario.oneIn(
                3,
                () -> assertEquals(
                        0,
                        new PoolWaits(workers).unusedWorkersAfter(() -> {}),
                        "[shown] After the pool had been used and had become idle, a burst of tasks did not occupy all workers."));
        Scenario.oneIn(
                4,
                () -> assertEquals(
                        0,
                        new PoolWaits(workers)
                                .unusedWorkersAfter(() -> Thread.currentThread().interrupt()),
                        "[shown] After a task had left its thread's interrupt flag set, a burst of tasks did not occupy all workers."));
    }

    @Test
    void manyProducers() throws Exception {
        CheckedPool pool = new CheckedPool(2, 1, workers);
        CountDownLatch finished = new CountDownLatch(6);
        Callable<Boolean> producer = () -> {
            for (int i = 0; i < 2; i++) {
                pool.execute(() -> {
                    done.add("ran");
                    finished.countDown();
                });
            }
            return true;
        };
        Call.together(producer, producer, producer);
        finished.await();
        pool.execute(() -> workers.callbacks().pause(1_000));
        pool.execute(() -> workers.callbacks().pause(1_000));
        assertTakes(
                "[shown] After producers had competed for the queue, close with one slow task for each worker did not take as long as one task.\nIt",
                1_000,
                Call.run(pool::close)::result);
        assertEquals(6, done.size(), "[shown] The tasks of competing producers did not each run exactly once.");
    }

    @Test
    void backPressure() throws Exception {
        WorkerPool pool = workers.busyPool(1);
        Runnable queued = () -> done.add("canceled");
        pool.execute(queued);
        Call<Boolean> one = Call.run(() -> pool.execute(() -> done.add("admitted")));
        Call<Boolean> two = Call.run(() -> pool.execute(() -> done.add("admitted")));
        settle();
        assertFalse(one.isDone() || two.isDone(), "[shown] execute did not keep waiting while the queue was full.");
        assertTrue(pool.cancel(queued), "[shown] cancel returned false for a queued task.");
        assertFalse(pool.cancel(queued), "[shown] cancel returned true for a task that was already canceled.");
        settle();
        assertTrue(
                one.isDone() != two.isDone(),
                "[shown] After cancel had freed one place, it was not taken by exactly one of the waiting producers.");
        Call<Boolean> blocked = one.isDone() ? two : one;
        blocked.interrupt();
        assertInterruptTakes(
                0,
                () -> assertThrows(
                        InterruptedException.class,
                        blocked::result,
                        "[shown] execute did not throw InterruptedException when it was interrupted while the queue was full."));
        pool.close();
        assertEquals(
                List.of("admitted"),
                done,
                "[shown] The wrong tasks ran after one task was canceled and one waiting execute was interrupted.");
        new PoolWaits(workers).interruptAroundSignal();
    }

    @Test
    void cancelAgainstWorker() throws Exception {
        WorkerPool pool = new WorkerPool(1, 1, workers);
        Runnable task = () -> done.add("ran");
        pool.execute(task);
        List<Boolean> canceled = Call.together(() -> pool.cancel(task), () -> pool.cancel(task));
        pool.execute(() -> workers.callbacks().pause(1_000));
        pause(200);
        assertEquals(
                1,
                done.size() + Collections.frequency(canceled, true),
                "[shown] When two calls of cancel competed with a worker, the task was not either run once or canceled once.");
        Callable<Boolean> offer = () -> pool.tryExecute(task);
        assertEquals(
                1,
                Collections.frequency(Call.together(offer, offer), true),
                "[shown] The last place in the queue did not go to exactly one of two concurrent calls of tryExecute.");
        pool.close();
        Scenario.oneIn(6, () -> new PoolWaits(workers).longQueue());
    }

    @Test
    void closeAgainstProducers() throws Exception {
        WorkerPool pool = new WorkerPool(2, 2, workers);
        pool.execute(() -> {});
        Callable<Boolean> close = () -> {
            pool.close();
            workers.assertAllEnded();
            return false;
        };
        Callable<Boolean> blocking = () -> {
            try {
                pool.execute(() -> done.add("ran"));
                return true;
            } catch (RejectedExecutionException | IllegalStateException closed) {
                return false;
            }
        };
        List<Boolean> accepted = Call.together(() -> pool.tryExecute(() -> done.add("ran")), close, blocking, close);
        assertEquals(
                Collections.frequency(accepted, true),
                done.size(),
                "[shown] When tasks arrived during close, those that ran were not exactly the accepted ones.");
        assertFalse(blocking.call(), "[shown] execute returned normally after close.");
        Scenario.oneIn(8, () -> new PoolWaits(workers).interruptedClose());
    }

    @Test
    void closeReleasesProducers() throws Exception {
        CheckedPool pool = CheckedPool.busy(1, workers);
        pool.execute(() -> done.add("queued"));
        Callable<Object> late = () -> assertThrows(
                RejectedExecutionException.class,
                () -> pool.execute(() -> done.add("late")),
                "[shown] An execute that found the queue full did not throw RejectedExecutionException when the pool was closed.");
        Call<List<Object>> producers = Call.start(() -> Call.together(late, late));
        settle();
        Call<Boolean> closing = Call.run(pool::close);
        assertRejectionTakes(0, producers::result);
        closing.result();
        assertEquals(
                List.of("queued"),
                done,
                "[shown] When close returned, the tasks that had run were not exactly the accepted ones.");
        Scenario.oneIn(8, () -> new PoolWaits(workers).closeUnused());
    }

    private static <T> T assertInterruptTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes("[shown] A waiting execute did not end at once when it was interrupted.\nIt", millis, work);
    }

    private static <T> T assertRejectionTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes(
                "[shown] The producers that waited for room were not all rejected at once when close was called.\nIt",
                millis,
                work);
    }

    @AfterEach
    void checkCallbacks() {
        workers.callbacks().assertNoViolation();
    }
}
