package gateway.hidden;

import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.open.Call;
import gateway.open.Workers;
import gateway.stress.CheckedPool;
import gateway.stress.Gate;
import gateway.stress.Scenario;
import gateway.stress.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Scenarios of part C in which tasks and callers wait, with a random size, duration and order of events. */
final class PoolWaits {
    private final Random random = new Random();
    private final List<Integer> ran = new CopyOnWriteArrayList<>();
    private final Workers workers;

    PoolWaits(Workers workers) {
        this.workers = workers;
    }

    /** Any blocked producer is interrupted just as a place becomes free. No later event makes up for a lost signal. */
    void interruptAroundSignal() throws Exception {
        CheckedPool pool = CheckedPool.busy(1, workers);
        Runnable queued = () -> workers.callbacks().pause(400);
        pool.execute(queued);
        List<Call<Boolean>> producers = new ArrayList<>();
        for (int id : List.of(0, 1)) {
            producers.add(Call.start(() -> Scenario.completes(() -> pool.execute(() -> ran.add(id)))));
            pause(1);
        }
        Call<Boolean> victim = producers.get(random.nextInt(3) / 2);
        List<Runnable> events = new ArrayList<>(List.of(() -> pool.cancel(queued), victim::interrupt));
        Collections.shuffle(events, random);
        events.forEach(Runnable::run);
        pause(150);
        assertTrue(victim.isDone(), "[shown] execute kept waiting after it was interrupted.");
        assertTrue(
                victim.result() || producers.stream().allMatch(Call::isDone),
                "[shown] execute kept waiting although the queue had room. Another producer was interrupted just as the place became free.");
        List<Integer> accepted = new ArrayList<>();
        for (int id : List.of(0, 1)) {
            if (producers.get(id).result()) {
                accepted.add(id);
            }
        }
        pool.close();
        assertEquals(
                accepted,
                ran.stream().sorted().toList(),
                "[shown] A producer was interrupted just as a place became free, and the tasks that ran were not exactly the accepted ones.");
    }

    /** A long queue is filled, thinned out and drained twice. Some tasks fail, and one is accepted twice. */
    void longQueue() throws Exception {
        int capacity = 3 + random.nextInt(2 << random.nextInt(5));
        CheckedPool pool = new CheckedPool(1, capacity, workers);
        List<Integer> expected = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            pool.execute(() -> workers.callbacks().pause(300));
            pause(100);
            List<Runnable> tasks =
                    IntStream.range(0, capacity).mapToObj(this::task).toList();
            tasks.forEach(task -> assertTrue(
                    pool.tryExecute(task), "[shown] tryExecute refused a task although a long queue had room."));
            int canceled = random.nextInt(capacity);
            int repeated = (canceled + 1) % capacity;
            assertTrue(pool.cancel(tasks.get(canceled)), "[shown] cancel returned false for a task in a long queue.");
            assertTrue(
                    pool.tryExecute(tasks.get(repeated)),
                    "[shown] After cancel had freed a place, tryExecute refused a task object that was already queued.");
            assertFalse(
                    pool.tryExecute(() -> {}),
                    "[shown] tryExecute accepted a task although the queue should be full. One task was canceled, and one task object was accepted twice.");
            IntStream.range(0, capacity).filter(id -> id != canceled).forEach(expected::add);
            expected.add(repeated);
            pause(300 + 50L * capacity);
            assertEquals(
                    expected,
                    ran,
                    "[shown] The tasks of a long queue did not run in the order of acceptance. Some throw an exception, one was canceled, and one was accepted twice.");
        }
        pool.close();
    }

    private Runnable task(int id) {
        return () -> {
            ran.add(id);
            if (id % 3 == 1) {
                throw new Work.Failure("a task, as planned");
            }
        };
    }

    /** After a long idle time, all workers run again. A producer and close then wait for slow tasks. */
    void longWaits() throws Exception {
        long millis = Scenario.longWaitMillis(random);
        int threads = millis > 1_000 ? 1 : random.nextInt(2, 7);
        CheckedPool pool = new CheckedPool(threads, 1, workers);
        for (int id = 0; id < threads; id++) {
            pool.execute(task(id));
        }
        pause(millis);
        Runnable slow = () -> {
            ran.add(-1);
            workers.callbacks().pause(millis);
        };
        for (int id = 0; id <= threads; id++) {
            pool.execute(slow);
        }
        pause(100);
        assertEquals(
                threads,
                Collections.frequency(ran, -1),
                "[shown] After a long idle time, the number of running tasks differed from the number of workers.");
        pool.execute(task(0));
        pause(100);
        assertEquals(
                threads + 1,
                Collections.frequency(ran, -1),
                "[shown] execute, with a full queue and slow tasks, did not return when a worker took the next task.");
        pool.close();
        workers.assertAllEnded();
        assertEquals(
                2 * threads + 2,
                ran.size(),
                "[shown] When close returned, a series of slow tasks had not each run exactly once.");
    }

    /** Some workers run a task and become idle. Returns how many workers then stay unused in a burst with a task for each. */
    int unusedWorkersAfter(Runnable earlier) throws Exception {
        int threads = random.nextInt(2, 4);
        CheckedPool pool = new CheckedPool(threads, threads, workers);
        for (int left = random.nextInt(1, threads); left > 0; left--) {
            pool.execute(earlier);
        }
        settle();
        for (int id = 0; id < threads; id++) {
            pool.execute(() -> {
                Thread.interrupted(); // The contract lets a pool pass on the flag of an earlier task.
                ran.add(-1);
                workers.callbacks().pause(300);
            });
        }
        settle();
        int unused = threads - ran.size();
        pool.close();
        return unused;
    }

    /** With many workers and a long backlog, a worker that becomes free still takes exactly one task. */
    void largePool() throws Exception {
        int threads = 18;
        int capacity = 140;
        CheckedPool pool = new CheckedPool(threads, capacity, workers);
        Gate gate = Gate.occupy(pool::execute, threads);
        for (int i = 0; i < capacity; i++) {
            int id = i;
            assertTrue(
                    pool.tryExecute(() -> {
                        if (id < threads) {
                            ran.add(id);
                        }
                        gate.run();
                    }),
                    "[shown] tryExecute refused a task although a long queue had room.");
        }
        for (int i = 0; i < 2; i++) {
            gate.releaseOne();
            gate.assertEntered(
                    threads + i + 1,
                    "[shown] When one worker of a large, busy pool became free, it did not start exactly one task.");
            assertTrue(
                    pool.tryExecute(gate),
                    "[shown] tryExecute refused a task after a worker had taken one from a long queue.");
            assertFalse(
                    pool.tryExecute(gate),
                    "[shown] tryExecute accepted a task although queueCapacity accepted tasks were waiting.");
        }
        assertEquals(List.of(0, 1), ran, "[shown] The workers of a large pool did not take the oldest tasks first.");
        gate.open();
        pool.close();
        gate.assertEntered(threads + capacity + 2, "[shown] The tasks of a large pool did not each run exactly once.");
    }

    /** The workers may not have begun, or may not exist yet. */
    void closeUnused() throws Exception {
        CheckedPool pool = new CheckedPool(2, 1, workers);
        pool.close();
        assertFalse(
                pool.tryExecute(task(0)),
                "[shown] tryExecute accepted a task after a pool that had never been used was closed.");
        workers.assertAllEnded();
    }

    /** One of two closing threads is interrupted. Whatever that call does, the tasks and the other call continue. */
    void interruptedClose() throws Exception {
        CheckedPool pool = CheckedPool.busy(1, workers);
        pool.execute(task(0));
        Call<Boolean> first = Call.start(() -> Scenario.completes(pool::close));
        pause(100);
        first.interrupt();
        pool.close();
        workers.assertAllEnded();
        first.result();
        assertEquals(
                List.of(0),
                ran,
                "[shown] After one call of close was interrupted, a queued task had not run when a second call returned.");
    }
}
