package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Returned;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import dev.assay.labs.mapreduce.Worker;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Lease;
import dev.assay.simulator.service.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One worker's way to the coordinator and its clock: holds each call against the contract before it passes it on. */
final class WorkerMonitor implements Coordinator, Time {
    private static final long LEAST_WAIT_MILLIS = 100;
    private static final long MOST_SLEEP_MILLIS = 1_000;
    private static final long TOLERATED_MIN_WAIT_MILLIS = 10;
    private static final long TOLERATED_MAX_SLEEP_MILLIS = 5_000;
    private static final int TOLERATED_REQUESTS_AFTER_EXIT = 3;

    private final String name;
    private final Lease life;
    private final Time clock;
    private final Coordinator coordinator;
    private final SimulatedFiles files;
    private final RunLimits limits;

    private final Map<Long, Task> given = new HashMap<>();
    /** What the worker was told and has yet to do; null if it is free to ask. */
    private Task pending;
    private long sleptMillis;
    private long idleSinceMillis;
    private int exitAnswers;
    private boolean hasReportedTask;

    WorkerMonitor(Instance machine, Coordinator coordinator, SimulatedFiles files, RunLimits limits) {
        this.name = machine.name();
        this.life = machine.lease();
        this.clock = machine.clock();
        this.coordinator = coordinator;
        this.files = files;
        this.limits = limits;
        this.idleSinceMillis = clock.now();
    }

    @Override
    public Task next() {
        life.require();
        requireFreeToAsk();
        if (pending instanceof Wait && sleptMillis < LEAST_WAIT_MILLIS) {
            // Extend a tolerated pause, so that polling does not use up the job's calls.
            clock.sleep(LEAST_WAIT_MILLIS - sleptMillis);
        }
        sleptMillis = 0;
        pending = null; // and stays so if the call fails
        Task answer = coordinator.next();
        if (answer instanceof MapTask map) {
            given.put(map.id(), map);
            hasReportedTask = false;
        } else if (answer instanceof ReduceTask reduce) {
            given.put(reduce.id(), reduce);
            hasReportedTask = false;
        } else if (answer instanceof Exit) {
            exitAnswers++;
        }
        Situation.LONG_IDLE.reachedIf(
                (answer instanceof MapTask || answer instanceof ReduceTask) && now() - idleSinceMillis > 180_000);
        pending = answer;
        return answer;
    }

    /** Whether the worker has tried to report its latest task, so that it has nothing left to compute. */
    boolean hasReportedTask() {
        return hasReportedTask;
    }

    private void requireFreeToAsk() {
        if (pending instanceof MapTask || pending instanceof ReduceTask) {
            throw limits.broken("report",
                    "A worker asked for a new task before the report of its previous task had been answered.",
                    "Worker " + name + " called next() before a call of finished() for its last task had returned.");
        }
        if (pending instanceof Wait && Conventions.fallsBelow(sleptMillis, LEAST_WAIT_MILLIS, TOLERATED_MIN_WAIT_MILLIS)) {
            throw limits.broken("sleep",
                    "A worker that was told to wait asked again without sleeping for at least 100 ms.",
                    "Worker " + name + " must sleep at least 100 ms after Wait, but called next() after "
                            + sleptMillis + " ms.");
        }
        if (Conventions.exceeds(exitAnswers, 0, TOLERATED_REQUESTS_AFTER_EXIT)) {
            throw limits.broken("exit", "A worker that was told to exit asked for a task again.",
                    "Worker " + name + " must return from run() after Exit, but called next() again.");
        }
    }

    @Override
    public void finished(long id, List<String> reported) {
        life.require();
        Task task = given.get(id);
        boolean omitsEmptyList = reported == null && task instanceof ReduceTask;
        List<String> names = omitsEmptyList && !Conventions.areEnforced()
                ? List.of()
                : Returned.list("The list of files in a report", String.class, reported);
        switch (task) {
            case MapTask map -> checkReport(map, names);
            case ReduceTask reduce -> checkReport(reduce, names);
            case null, default -> throw limits.broken("report",
                    "A worker reported an attempt id that it had never been given.",
                    "Worker " + name + " called finished() with the id " + id + ", which it was never given.");
        }
        files.freeze(names);
        hasReportedTask = true;
        sleptMillis = 0;
        coordinator.finished(id, names);
        idleSinceMillis = now();
        if (task.equals(pending)) {
            pending = null;
        }
    }

    private void checkReport(MapTask map, List<String> names) {
        if (names.size() != map.partitions()) {
            throw limits.broken("report",
                    "A worker reported a map without exactly one file for each partition. An empty partition needs a "
                            + "file too.",
                    "Worker " + name + " called finished() with " + names.size() + " files for a map with "
                            + map.partitions() + " partitions. Each partition needs one file, even if it is empty.");
        }
        for (String file : names) {
            if (!files.exists(file)) {
                throw limits.broken("report",
                        "A worker reported a map with a file that did not exist. An empty partition needs a file too.",
                        "Worker " + name + " called finished() with the file " + file
                                + ", which does not exist. Even an empty file must be created with append.");
            }
        }
    }

    private void checkReport(ReduceTask reduce, List<String> names) {
        if (!names.isEmpty() && Conventions.areEnforced()) {
            throw limits.broken("report",
                    "A worker named files in the report of a reduce, where the list must be empty.",
                    "Worker " + name + " must pass an empty list to finished() for a reduce, but passed " + names + ".");
        }
        if (!files.exists(reduce.output())) {
            throw limits.broken("report", "A worker reported a reduce whose output did not exist.",
                    "Worker " + name + " called finished() for a reduce before its output " + reduce.output()
                            + " existed.");
        }
    }

    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public void sleep(long millis) {
        long allowedMillis = Math.max(0, MOST_SLEEP_MILLIS - sleptMillis);
        if (Conventions.exceeds(millis, allowedMillis, TOLERATED_MAX_SLEEP_MILLIS - sleptMillis)) {
            throw limits.broken("sleep",
                    "A worker slept for more than 1,000 ms in total between two calls of the coordinator.",
                    "Worker " + name + " may sleep 1,000 ms in total between two calls of the coordinator, but slept "
                            + sleptMillis + " ms and then called sleep(" + millis + ").");
        }
        // A tolerated excess takes no time, so that it can neither outlast a race nor miss the job's deadline.
        clock.sleep(Math.min(millis, allowedMillis));
        sleptMillis += millis;
    }

    /** Runs the worker, which must not end until it is told to. */
    void run(Worker worker) {
        try {
            worker.run();
        } catch (OutcomeUnknown | Unavailable escaped) {
            throw limits.broken("retry",
                    FixedText.of("A worker ended with ", Blame.kind(escaped), ", but it must retry the call."),
                    "Worker " + name + " must retry a call of the coordinator until it is answered, but run() threw "
                            + escaped.getClass().getSimpleName() + ".");
        } catch (SimulatedFiles.MissingFile missing) {
            throw limits.broken("files",
                    "A worker read or renamed a file that did not exist: nothing had been appended to it, or an "
                            + "attempt had renamed it.",
                    "Worker " + name + " called read or rename on " + missing.file
                            + ", which does not exist: nothing was appended to it, or an attempt has renamed it.");
        }
        if (exitAnswers == 0) {
            throw limits.broken("exit", "A worker returned from run() although it had not been told to exit.",
                    "Worker " + name + " returned from run(), although next() had not returned Exit.");
        }
    }
}
