package gateway.stress;

import static gateway.open.Time.pause;
import static gateway.stress.History.onlyIf;

import gateway.open.Workers;
import gateway.stress.Scenario.Completed;
import gateway.stress.Scenario.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;

/** Part C with random calls. */
record PoolCalls(
        SplittableRandom random,
        int threads,
        int capacity,
        boolean closesEarly,
        Workers workers,
        CheckedPool pool,
        List<Task> tasks,
        Scenario scenario,
        History<PoolModel> history,
        boolean isWide) {
    final class Task implements Runnable {
        private final Work work;
        private final boolean leavesFlag;

        Task(Work work, boolean leavesFlag) {
            this.work = work;
            this.leavesFlag = leavesFlag;
        }

        String name() {
            return work.name();
        }

        @Override
        public void run() {
            pool.requireWorker();
            if (isWide) {
                Thread.interrupted(); // The contract lets a pool pass on the flag of an earlier task.
            }
            try {
                work.run();
            } finally {
                if (leavesFlag) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    static PoolCalls wide(SplittableRandom random, StartingState start) throws Exception {
        int threads = random.nextInt(1, 4);
        // With many workers behind a short queue, the delays of a producer that polls would add up.
        int capacity = random.nextInt(Math.max(1, threads - 1), 6);
        boolean closesEarly = random.nextInt(5) < 2;
        Workers workers = new Workers();
        CheckedPool pool = new CheckedPool(threads, capacity, workers);
        start.preparation().apply(new PoolPast(pool, threads, capacity, workers.callbacks()));
        Scenario scenario = new Scenario(
                random, () -> "workers = " + threads + " and queueCapacity = " + capacity + ", " + start.description());
        History<PoolModel> history = new History<>(scenario, new PoolModel(threads, capacity));
        return new PoolCalls(
                random,
                threads,
                capacity,
                closesEarly,
                workers,
                pool,
                new ArrayList<>(),
                scenario,
                history,
                /* isWide= */ true);
    }

    void run() throws Exception {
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
        if (isWide && !closesEarly) {
            fillAgain();
        }
        scenario.call(PoolHistory.close(history, pool::close, workers));
        PoolHistory.addProgress(history, scenario.now());
        for (Work task : scenario.works()) {
            task.span().ifPresent(run -> PoolHistory.addRun(history, task, run, run.start()));
        }
        scenario.checkCalls();
        history.check();
        workers.callbacks().assertNoViolation();
    }

    /** Shows whether the random calls have lost or gained a worker, or a place in the queue. */
    private void fillAgain() throws Exception {
        scenario.sleepUntil(scenario.now() / Scenario.SLOT_NANOS + 2);
        for (int i = 0; i < threads + capacity; i++) {
            scenario.call(execute(newTask(1)));
        }
        scenario.call(tryExecute(newTask(0)));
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

    /** Several producers already wait when the queue is drained, canceled or closed. */
    private void planBlockedProducers() throws Exception {
        int busySlots = closesEarly ? 1 : 2;
        List<Task> queued = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            scenario.call(execute(newTask(busySlots)));
        }
        for (int i = 0; i < capacity; i++) {
            queued.add(newTask(0));
            scenario.call(execute(queued.getLast()));
        }
        for (int producer = 0; producer < (isWide ? 3 : 2); producer++) {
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
        if (closesEarly && random.nextInt(4) == 0) {
            return PoolHistory.close(history, pool::close, workers);
        }
        // The latest tasks are the most likely to be queued.
        Task recent = tasks.get(random.nextInt(Math.max(0, tasks.size() - capacity - 1), tasks.size()));
        return switch (random.nextInt(9)) {
            case 0, 1, 2 -> cancel(recent);
            case 3, 4 -> tryExecute(newTask(random.nextInt(2)));
            default -> execute(newTask(random.nextInt(2)));
        };
    }

    private Task newTask(int slots) {
        boolean leavesFlag = isWide && random.nextInt(4) == 3;
        String kind = leavesFlag ? "self-interrupting task" : "task";
        tasks.add(new Task(scenario.work(kind, "t" + tasks.size(), slots, random.nextInt(5) == 0), leavesFlag));
        return tasks.getLast();
    }

    private Operation execute(Task task) {
        return new Operation(
                () -> "execute(" + task.name() + ")",
                () -> {
                    try {
                        pool.execute(task);
                        return null;
                    } catch (IllegalStateException refusal) {
                        // The type of this exception is only a convention.
                        throw new RejectedExecutionException(refusal);
                    }
                },
                call -> checkExecute(call, task));
    }

    private void checkExecute(Completed call, Task task) {
        PoolHistory.addWait(history, call, model -> model.isFull() && !model.isClosed());
        if (call.result() instanceof RejectedExecutionException) {
            history.add(call::toString, call.start(), call.end(), model -> onlyIf(model.isClosed(), model));
        } else if (!(call.result() instanceof InterruptedException)) {
            history.add(call::toString, call.start(), call.end(), model -> model.offer(task.name(), true));
        }
    }

    private Operation tryExecute(Task task) {
        return new Operation(
                () -> "tryExecute(" + task.name() + ")",
                () -> pool.tryExecute(task),
                call -> history.addImmediate(call, model -> model.offer(task.name(), isTrue(call))));
    }

    private Operation cancel(Task task) {
        return new Operation(
                () -> "cancel(" + task.name() + ")",
                () -> pool.cancel(task),
                call -> history.addImmediate(call, model -> model.cancel(task.name(), isTrue(call))));
    }

    private boolean isTrue(Completed call) {
        scenario.require(call.result() instanceof Boolean, call, "[shown] tryExecute or cancel threw an exception.");
        return (Boolean) call.result();
    }
}
