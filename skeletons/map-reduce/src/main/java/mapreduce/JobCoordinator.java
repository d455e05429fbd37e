package mapreduce;

import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import java.util.List;

/** Hands out the maps, then the reduces, and reissues tasks that are not reported. It tracks tasks, not workers. */
final class JobCoordinator implements Coordinator {
    /** How long to wait for a report before a task is handed out again. */
    private static final long TIMEOUT_MILLIS = 10_000;

    private final List<String> inputs;
    private final List<String> outputs;
    private final Time time;
    // TODO Add fields for the state of each task, and for the task that each attempt id belongs to.

    JobCoordinator(List<String> inputs, List<String> outputs, Time time) {
        this.inputs = inputs;
        this.outputs = outputs;
        this.time = time;
        // TODO Initialize your fields with one map task for each input, and one reduce task for each output.
    }

    @Override
    public Task next() {
        // TODO Step 1: Return a task of the current phase with a new attempt id. If there is none to hand
        // out, return Wait, or Exit once all reduces are done.
        // Step 2: Also hand out an unreported task whose latest attempt is older than TIMEOUT_MILLIS.
        throw new UnsupportedOperationException("JobCoordinator.next");
    }

    @Override
    public void finished(long id, List<String> files) {
        // TODO Mark this attempt's task as done, and remember the files of a map. What must happen if the
        // task is already done?
        throw new UnsupportedOperationException("JobCoordinator.finished");
    }

    // Methods of your own go here.
}
