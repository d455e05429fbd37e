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
        // TODO Step 3: In a loop, ask for a task, run it and report it. Sleep after Wait, and return on Exit.
        // Step 4: Retry calls to the coordinator that throw OutcomeUnknown or Unavailable.
        // Step 5: Name your files so that a crashed or paused attempt of the same task does no harm.
        throw new UnsupportedOperationException("TaskWorker.run");
    }

    // Methods of your own go here.
}
