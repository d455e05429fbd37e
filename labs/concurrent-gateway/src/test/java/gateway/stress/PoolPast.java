package gateway.stress;

import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.open.Call;
import gateway.open.Callbacks;
import gateway.open.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Brings a pool into a starting state, in which it is idle. */
record PoolPast(CheckedPool pool, int threads, int capacity, Callbacks callbacks) implements StartingState.Past {
    @Override
    public void succeed(int calls) throws Exception {
        repeat(calls, () -> {});
    }

    @Override
    public void fail(int calls) throws Exception {
        repeat(calls, () -> {
            throw new Work.Failure("a task, as planned");
        });
    }

    private void repeat(int calls, Runnable ending) throws Exception {
        AtomicInteger runs = new AtomicInteger();
        Runnable task = () -> {
            pool.requireWorker();
            runs.incrementAndGet();
            ending.run();
        };
        for (int i = 0; i < calls; i++) {
            pool.execute(task);
        }
        drain();
        assertEquals(
                calls,
                runs.get(),
                "[shown] A task object that was accepted repeatedly did not run once for each time.");
        assertFalse(pool.cancel(task), "[shown] cancel returned true for a task that had finished.");
    }

    /** One task is canceled, refused and given up by its producer. It must still run when it is finally accepted. */
    @Override
    public void abandon(int calls) throws Exception {
        Gate gate = Gate.occupy(pool::execute, threads);
        AtomicInteger runs = new AtomicInteger();
        Runnable task = runs::incrementAndGet;
        Runnable last = () -> {};
        fill(capacity - 1);
        for (int i = 0; i < calls; i++) {
            if (i % 2 == 1) {
                // Calls that never wait work as usual in an interrupted thread.
                Thread.currentThread().interrupt();
            }
            assertTrue(
                    pool.tryExecute(task),
                    "[shown] tryExecute refused a task although one place in the queue was free.");
            assertTrue(pool.cancel(task), "[shown] cancel returned false for a queued task.");
            Thread.interrupted();
            assertTrue(pool.tryExecute(last), "[shown] tryExecute refused a task although cancel had freed a place.");
            assertFalse(
                    pool.tryExecute(task),
                    "[shown] tryExecute accepted a task although queueCapacity accepted tasks were waiting.");
            Call<Boolean> producer = Call.run(() -> pool.execute(task));
            settle();
            assertFalse(
                    pool.cancel(task), "[shown] cancel returned true for a task whose producer had to wait for room.");
            producer.interrupt();
            assertThrows(
                    InterruptedException.class,
                    producer::result,
                    "[shown] execute did not throw InterruptedException when it was interrupted while the queue was full.");
            assertTrue(pool.cancel(last), "[shown] cancel returned false for a queued task.");
        }
        assertTrue(pool.tryExecute(task), "[shown] tryExecute refused a task although cancel had freed a place.");
        gate.open();
        drain();
        assertEquals(
                1, runs.get(), "[shown] A task that was canceled and later accepted again did not run exactly once.");
    }

    @Override
    public void crowd(int callers) throws Exception {
        blockProducers(callers, Gate.QUIET_MILLIS);
    }

    @Override
    public void waitFor(long millis) throws Exception {
        if (new Random().nextBoolean()) {
            blockProducers(1, millis);
            return;
        }
        // A closed pool cannot be used again, so it is a second pool whose close waits.
        Gate gate = Gate.occupy(pool::execute, threads);
        CheckedPool other = new CheckedPool(1, 1, new Workers());
        other.execute(() -> callbacks.pause(millis));
        Call<Boolean> closing = Call.run(other::close);
        pause(millis - Gate.QUIET_MILLIS);
        assertFalse(closing.isDone(), "[shown] close did not wait for a very slow task.");
        pause(3 * Gate.QUIET_MILLIS);
        assertTrue(closing.isDone(), "[shown] close was still waiting although the last task had ended.");
        closing.result();
        gate.open();
    }

    /** Every worker has been used. Only one is then idle, because each might poll. */
    @Override
    public void idle(long millis) throws Exception {
        Gate gate = Gate.occupy(pool::execute, threads);
        gate.releaseOne();
        pause(millis);
        gate.open();
    }

    private void blockProducers(int count, long millis) throws Exception {
        Gate gate = Gate.occupy(pool::execute, threads);
        fill(capacity);
        AtomicInteger runs = new AtomicInteger();
        List<Call<Boolean>> producers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            producers.add(Call.run(() -> pool.execute(runs::incrementAndGet)));
        }
        pause(millis);
        assertFalse(
                producers.stream().anyMatch(Call::isDone),
                "[shown] execute did not keep waiting while the queue was full.");
        gate.open();
        assertTrue(
                producers.stream().anyMatch(Call::isDone),
                "[shown] execute was still waiting although the workers were free to empty the queue.");
        for (Call<Boolean> producer : producers) {
            producer.result();
        }
        drain();
        assertEquals(
                count,
                runs.get(),
                "[shown] The tasks of producers that had waited for room did not each run exactly once.");
    }

    private void fill(int places) {
        for (int i = 0; i < places; i++) {
            assertTrue(
                    pool.tryExecute(pool::requireWorker),
                    "[shown] tryExecute refused a task although the queue had room.");
        }
    }

    private void drain() {
        pause(Gate.QUIET_MILLIS * capacity);
    }
}
