package mapreduce;

import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Hands out the maps, then the reduces, and reissues tasks that are not reported. It tracks tasks, not workers. */
final class JobCoordinator implements Coordinator {
    /** How long to wait for a report before a task is handed out again. */
    private static final long TIMEOUT_MILLIS = 10_000;

    private final List<String> inputs;
    private final List<String> outputs;
    private final Time time;
    // BEGIN SOLUTION
    // STUB: // TODO Add fields for the state of each task, and for the task that each attempt id belongs to.
    private final List<TaskState> maps;
    private final List<TaskState> reduces;
    private final Map<Long, TaskState> attempts = new HashMap<>();
    private long nextId;

    /** How far one map or one reduce has come. */
    private static final class TaskState {
        final int index;
        long dueMillis = Long.MIN_VALUE;
        boolean isDone;
        List<String> files = List.of();

        TaskState(int index) {
            this.index = index;
        }
    }
    // END SOLUTION

    JobCoordinator(List<String> inputs, List<String> outputs, Time time) {
        this.inputs = inputs;
        this.outputs = outputs;
        this.time = time;
        // BEGIN SOLUTION
        // STUB: // TODO Initialize your fields with one map task for each input, and one reduce task for each output.
        maps = IntStream.range(0, inputs.size()).mapToObj(TaskState::new).toList();
        reduces = IntStream.range(0, outputs.size()).mapToObj(TaskState::new).toList();
        // END SOLUTION
    }

    @Override
    public Task next() {
        // BEGIN SOLUTION
        // STUB: // TODO Step 1: Return a task of the current phase with a new attempt id. If there is none to hand
        // STUB: // out, return Wait, or Exit once all reduces are done.
        // STUB: // Step 2: Also hand out an unreported task whose latest attempt is older than TIMEOUT_MILLIS.
        // STUB: throw new UnsupportedOperationException("JobCoordinator.next");
        if (!allDone(maps)) {
            return due(maps).map(this::mapTask).orElse(new Wait());
        }
        if (!allDone(reduces)) {
            return due(reduces).map(this::reduceTask).orElse(new Wait());
        }
        return new Exit();
        // END SOLUTION
    }

    @Override
    public void finished(long id, List<String> files) {
        // BEGIN SOLUTION
        // STUB: // TODO Mark this attempt's task as done, and remember the files of a map. What must happen if the
        // STUB: // task is already done?
        // STUB: throw new UnsupportedOperationException("JobCoordinator.finished");
        TaskState task = attempts.get(id);
        // The first report stands: a reduce may have read its files already.
        if (!task.isDone) {
            task.isDone = true;
            task.files = files;
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    // STUB: // Methods of your own go here.
    private static boolean allDone(List<TaskState> phase) {
        return phase.stream().allMatch(task -> task.isDone);
    }

    private Optional<TaskState> due(List<TaskState> phase) {
        return phase.stream().filter(task -> !task.isDone && time.now() > task.dueMillis).findFirst();
    }

    private Task mapTask(TaskState map) {
        return new MapTask(newAttempt(map), inputs.get(map.index), outputs.size());
    }

    private Task reduceTask(TaskState reduce) {
        List<String> partition = maps.stream().map(map -> map.files.get(reduce.index)).toList();
        return new ReduceTask(newAttempt(reduce), partition, outputs.get(reduce.index));
    }

    private long newAttempt(TaskState task) {
        long id = nextId++;
        attempts.put(id, task);
        task.dueMillis = time.now() + TIMEOUT_MILLIS;
        return id;
    }
    // END SOLUTION
}
