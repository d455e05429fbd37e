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
        assertTrue(pool.tryExecute(() -> done.add("first")), "tryExecute with room in the queue");
        assertTrue(
                pool.tryExecute(() -> {
                    throw new IllegalStateException("planned");
                }),
                "tryExecute with room in the queue");
        assertTrue(pool.tryExecute(() -> done.add("last")), "tryExecute for the last place in the queue");
        assertFalse(pool.tryExecute(() -> done.add("excess")), "tryExecute with a full queue");
        pool.close();
        assertEquals(
                List.of("first", "last"),
                done,
                "Tasks that have run when close returns, in order, with a failing task among them");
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
        assertEquals(3, done.size(), "Tasks that run at once, with more tasks than workers");
        pool.close();
        assertEquals(4, done.size(), "Tasks that have run when close returns");
        Scenario.oneIn(4, () -> new PoolWaits(workers).longWaits());
        Scenario.oneIn(
                3,
                () -> assertEquals(
                        0,
                        new PoolWaits(workers).unusedWorkersAfter(() -> {}),
                        "Workers that take no waiting task, in a burst after the pool was used and became idle"));
        Scenario.oneIn(
                4,
                () -> assertEquals(
                        0,
                        new PoolWaits(workers)
                                .unusedWorkersAfter(() -> Thread.currentThread().interrupt()),
                        "Workers that take no waiting task, after a task left its thread's interrupt flag set"));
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
        assertTakes(1_000, Call.run(pool::close)::result);
        assertEquals(6, done.size(), "Tasks of several producers that have run");
    }

    @Test
    void backPressure() throws Exception {
        WorkerPool pool = workers.busyPool(1);
        Runnable queued = () -> done.add("canceled");
        pool.execute(queued);
        Call<Boolean> one = Call.run(() -> pool.execute(() -> done.add("admitted")));
        Call<Boolean> two = Call.run(() -> pool.execute(() -> done.add("admitted")));
        settle();
        assertFalse(one.isDone() || two.isDone(), "execute must wait while the queue is full.");
        assertTrue(pool.cancel(queued), "cancel of a queued task");
        assertFalse(pool.cancel(queued), "A second cancel of the same task");
        settle();
        assertTrue(one.isDone() != two.isDone(), "cancel must let exactly one waiting execute return.");
        Call<Boolean> blocked = one.isDone() ? two : one;
        blocked.interrupt();
        assertTakes(
                0,
                () -> assertThrows(
                        InterruptedException.class, blocked::result, "An execute that is interrupted while it waits"));
        pool.close();
        assertEquals(
                List.of("admitted"),
                done,
                "Tasks that have run, after one was canceled and one execute was interrupted");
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
                "Runs plus successful calls of cancel, for one task");
        Callable<Boolean> offer = () -> pool.tryExecute(task);
        assertEquals(
                1,
                Collections.frequency(Call.together(offer, offer), true),
                "Concurrent calls of tryExecute that got the last place");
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
            } catch (RejectedExecutionException closed) {
                return false;
            }
        };
        List<Boolean> accepted = Call.together(() -> pool.tryExecute(() -> done.add("ran")), close, blocking, close);
        assertEquals(
                Collections.frequency(accepted, true),
                done.size(),
                "Tasks that have run, compared with those accepted during close");
        assertFalse(blocking.call(), "execute must throw RejectedExecutionException after close.");
        Scenario.oneIn(8, () -> new PoolWaits(workers).interruptedClose());
    }

    @Test
    void closeReleasesProducers() throws Exception {
        CheckedPool pool = CheckedPool.busy(1, workers);
        pool.execute(() -> done.add("queued"));
        Callable<Object> late = () -> assertThrows(
                RejectedExecutionException.class,
                () -> pool.execute(() -> done.add("late")),
                "An execute that waits for room when close is called");
        Call<List<Object>> producers = Call.start(() -> Call.together(late, late));
        settle();
        Call<Boolean> closing = Call.run(pool::close);
        assertTakes(0, producers::result);
        closing.result();
        assertEquals(List.of("queued"), done, "Tasks that have run when close returns");
        Scenario.oneIn(8, () -> new PoolWaits(workers).closeUnused());
    }

    @AfterEach
    void checkCallbacks() {
        workers.callbacks().assertNoViolation();
    }
}
