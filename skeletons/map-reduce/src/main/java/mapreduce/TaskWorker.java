package mapreduce;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Job;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.SharedFiles;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import dev.assay.labs.mapreduce.Worker;

/** Runs one task after another, so that it is safe to crash between any two calls. */
final class TaskWorker implements Worker {
    /** The pause before the next call to the coordinator, after Wait or a failed call. */
    private static final long PAUSE_MILLIS = 500;

    private final Coordinator coordinator;
    private final SharedFiles files;
    private final Job job;
    private final Time time;

    TaskWorker(Coordinator coordinator, SharedFiles files, Job job, Time time) {
        this.coordinator = coordinator;
        this.files = files;
        this.job = job;
        this.time = time;
    }

    @Override
    public void run() {
        // TODO Ask, work, report. Another attempt of your task may have died halfway, or may still be running.
        throw new UnsupportedOperationException("TaskWorker.run");
    }

    // Methods of your own go here.
}
