package gateway.hidden;

import static gateway.hidden.History.onlyIf;
import static gateway.open.Time.pause;

import gateway.WorkerPool;
import gateway.hidden.Scenario.Completed;
import gateway.hidden.Scenario.Operation;
import gateway.open.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Part C with random calls. */
final class PoolScenarios {
    private final SplittableRandom random = new SplittableRandom(new Random().nextLong());
    private final int threads = random.nextInt(1, 3);
    private final int capacity = random.nextInt(1, 4);

    /** Little can happen after a close, so only some scenarios have one among their random calls. */
    private final boolean closesEarly = random.nextInt(5) < 2;

    private final Workers workers = new Workers();
    private final WorkerPool pool = new WorkerPool(threads, capacity, workers);
    private final Scenario scenario =
            new Scenario(random, () -> "workers = " + threads + " and queueCapacity = " + capacity);
    private final History<PoolModel> history = new History<>(scenario, new PoolModel(threads, capacity));

    @Test
    void randomCalls() throws Exception {
        if (random.nextBoolean()) {
            // The workers are then asleep when the first task arrives.
            pause(1);
        }
        if (random.nextInt(5) < 2) {
            planBlockedProducers();
        } else {
            planAnyCalls();
        }
        if (random.nextInt(3) == 0) {
            scenario.runAndInterrupt(execute(newTask(0)), () -> true);
        } else {
            scenario.run();
        }
        scenario.call(PoolHistory.close(history, pool::close, workers));
        PoolHistory.addProgress(history, scenario.now());
        for (Work task : scenario.works()) {
            task.span().ifPresent(run -> PoolHistory.addRun(history, task, run, run.start()));
        }
        scenario.checkCalls();
        history.check();
    }

    /** Most of these scenarios begin with a full queue. */
    private void planAnyCalls() throws Exception {
        for (int left = random.nextInt(3) > 0 ? threads + capacity : 1; left > 0; left--) {
            scenario.call(execute(newTask(1)));
        }
        for (int thread = 0; thread < 3; thread++) {
            scenario.addThread(3, thread == 0 ? 2 : 1, this::operation);
        }
    }

    /** Two producers already wait when the queue is drained, canceled or closed. */
    private void planBlockedProducers() throws Exception {
        int busySlots = closesEarly ? 1 : 2;
        List<Work> queued = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            scenario.call(execute(newTask(busySlots)));
        }
        for (int i = 0; i < capacity; i++) {
            queued.add(newTask(0));
            scenario.call(execute(queued.getLast()));
        }
        for (int producer = 0; producer < 2; producer++) {
            scenario.addThreadAt(0, 1, () -> execute(newTask(random.nextInt(2))));
        }
        scenario.addThreadAt(
                1,
                3,
                () -> queued.isEmpty() || random.nextInt(4) == 0
                        ? operation()
                        : cancel(queued.remove(random.nextInt(queued.size()))));
        if (closesEarly) {
            scenario.addThreadAt(1, 1, () -> PoolHistory.close(history, pool::close, workers));
        }
    }

    private Operation operation() {
        List<Work> tasks = scenario.works();
        if (closesEarly && random.nextInt(4) == 0) {
            return PoolHistory.close(history, pool::close, workers);
        }
        // The latest tasks are the most likely to be queued.
        Work recent = tasks.get(random.nextInt(Math.max(0, tasks.size() - capacity - 1), tasks.size()));
        return switch (random.nextInt(9)) {
            case 0, 1, 2 -> cancel(recent);
            case 3, 4 -> tryExecute(newTask(random.nextInt(2)));
            default -> execute(newTask(random.nextInt(2)));
        };
    }

    private Work newTask(int slots) {
        return scenario.work("task", "t" + scenario.works().size(), slots, random.nextInt(5) == 0);
    }

    private Operation execute(Work task) {
        return new Operation(
                () -> "execute(" + task.name() + ")",
                () -> {
                    pool.execute(task);
                    return null;
                },
                call -> checkExecute(call, task));
    }

    private void checkExecute(Completed call, Work task) {
        PoolHistory.addWait(history, call, model -> model.isFull() && !model.isClosed());
        if (call.result() instanceof RejectedExecutionException) {
            history.add(call::toString, call.start(), call.end(), model -> onlyIf(model.isClosed(), model));
        } else if (!(call.result() instanceof InterruptedException)) {
            history.add(call::toString, call.start(), call.end(), model -> model.offer(task.name(), true));
        }
    }

    private Operation tryExecute(Work task) {
        return new Operation(
                () -> "tryExecute(" + task.name() + ")",
                () -> pool.tryExecute(task),
                call -> history.addImmediate(call, model -> model.offer(task.name(), isTrue(call))));
    }

    private Operation cancel(Work task) {
        return new Operation(
                () -> "cancel(" + task.name() + ")",
                () -> pool.cancel(task),
                call -> history.addImmediate(call, model -> model.cancel(task.name(), isTrue(call))));
    }

    private boolean isTrue(Completed call) {
        scenario.require(call.result() instanceof Boolean, call, "it must return true or false");
        return (Boolean) call.result();
    }
}
