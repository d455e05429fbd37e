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
    // TODO What do you need to record about each task, and about each attempt?

    JobCoordinator(List<String> inputs, List<String> outputs, Time time) {
        this.inputs = inputs;
        this.outputs = outputs;
        this.time = time;
        // TODO One map for each input, one reduce for each output.
    }

    @Override
    public Task next() {
        // TODO Which phase is the job in, and is one of its tasks due?
        throw new UnsupportedOperationException("JobCoordinator.next");
    }

    @Override
    public void finished(long id, List<String> files) {
        // TODO Which task does this attempt belong to? What if that task is already done?
        throw new UnsupportedOperationException("JobCoordinator.finished");
    }

    // Methods of your own go here.
}
