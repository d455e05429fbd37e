package gateway.stress;

import static gateway.stress.History.onlyIf;
import static gateway.stress.Scenario.SLOT_NANOS;

import gateway.open.Call;
import gateway.open.Workers;
import gateway.stress.Scenario.Completed;
import gateway.stress.Scenario.Operation;
import gateway.stress.Scenario.Span;
import java.util.function.Predicate;

/** The steps of a pool that parts C and D have in common: running tasks, waiting and closing. */
final class PoolHistory {
    /** How long a taken task may need to begin. Half a slot or more would let a lost worker pass as a busy one. */
    private static final long MAX_START_NANOS = Scenario.TOLERANCE_NANOS * 3 / 2;

    private PoolHistory() {}

    /** Adds a task that ran. A worker must have taken it from the queue shortly before the given time. */
    static void addRun(History<PoolModel> history, Work task, Span run, long takenBy) {
        history.add(
                () -> "The " + task + " runs in " + run.thread(),
                takenBy - MAX_START_NANOS,
                takenBy,
                model -> model.take(task.name()));
        history.add(() -> "The " + task + " ends", run.end(), run.end(), model -> model.finish(task.name()));
    }

    /** Requires a reason for a call to wait in the middle of each slot, when no thread has anything left to do. */
    static void addWait(History<PoolModel> history, Completed call, Predicate<PoolModel> mustWait) {
        for (long time = SLOT_NANOS / 2; time < call.end(); time += SLOT_NANOS) {
            long millis = time / 1_000_000;
            if (time > call.start()) {
                history.add(
                        () -> call.name() + " in " + call.span().thread() + " is still waiting at " + millis + " ms",
                        time,
                        time,
                        model -> onlyIf(mustWait.test(model), model));
            }
        }
    }

    /** Requires that no worker is idle while a task is queued, in the middle of each slot up to the given time. */
    static void addProgress(History<PoolModel> history, long until) {
        for (long time = SLOT_NANOS / 2; time < until; time += SLOT_NANOS) {
            long millis = time / 1_000_000;
            history.add(
                    () -> "A worker is idle at " + millis + " ms although a task is queued",
                    time,
                    time,
                    model -> onlyIf(!model.canStartTask(), model));
        }
    }

    /** A call of close is two steps: it stops accepting tasks at once, and returns when all have finished. */
    static Operation close(History<PoolModel> history, Call.Action close, Workers workers) {
        return new Operation(
                () -> "close()",
                () -> {
                    close.run();
                    workers.assertAllEnded();
                    return null;
                },
                call -> {
                    history.add(call::toString, call.start(), call.soon(), PoolModel::close);
                    addWait(history, call, model -> !model.isIdle());
                    history.add(
                            call::toString,
                            call.end(),
                            call.end(),
                            model -> onlyIf(call.result() == null && model.isIdle(), model));
                });
    }
}
