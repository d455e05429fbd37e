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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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
        // BEGIN SOLUTION
        // STUB: // TODO Step 3: In a loop, ask for a task, run it and report it. Sleep after Wait, and return on Exit.
        // STUB: // Step 4: Retry calls to the coordinator that throw OutcomeUnknown or Unavailable.
        // STUB: // Step 5: Name your files so that a crashed or paused attempt of the same task does no harm.
        // STUB: throw new UnsupportedOperationException("TaskWorker.run");
        while (true) {
            switch (ask()) {
                case MapTask task -> report(task.id(), map(task));
                case ReduceTask task -> {
                    reduce(task);
                    report(task.id(), List.of());
                }
                case Wait _ -> time.sleep(PAUSE_MILLIS);
                case Exit _ -> {
                    return;
                }
            }
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    // STUB: // Methods of your own go here.
    private Task ask() {
        try {
            return coordinator.next();
        } catch (OutcomeUnknown | Unavailable unanswered) {
            return new Wait(); // a task that was in a lost answer is handed out again
        }
    }

    private void report(long id, List<String> written) {
        while (true) {
            try {
                coordinator.finished(id, written);
                return;
            } catch (OutcomeUnknown | Unavailable unconfirmed) {
                time.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Nobody knows of the files until they are reported, so they need no renaming. */
    private List<String> map(MapTask task) {
        Map<Integer, List<Pair>> partitions = new HashMap<>();
        for (Pair given : files.read(task.input())) {
            for (Pair pair : job.map(given.key(), given.value())) {
                int partition = Math.floorMod(pair.key().hashCode(), task.partitions());
                partitions.computeIfAbsent(partition, _ -> new ArrayList<>()).add(pair);
            }
        }
        List<String> names = new ArrayList<>();
        for (int partition = 0; partition < task.partitions(); partition++) {
            String name = "map-" + task.id() + "-" + partition;
            write(name, partitions.getOrDefault(partition, List.of()));
            names.add(name);
        }
        return names;
    }

    private void reduce(ReduceTask task) {
        Map<String, List<String>> groups = new TreeMap<>();
        for (String file : task.files()) {
            for (Pair pair : files.read(file)) {
                groups.computeIfAbsent(pair.key(), _ -> new ArrayList<>()).add(pair.value());
            }
        }
        List<Pair> results = new ArrayList<>();
        groups.forEach((key, values) -> results.add(new Pair(key, job.reduce(key, values))));
        String temporary = "reduce-" + task.id();
        write(temporary, results);
        // If the name is taken, another attempt has made the output, which is as good.
        files.rename(temporary, task.output());
    }

    /** Appends at least once, so that the file exists even if it is empty. */
    private void write(String file, List<Pair> pairs) {
        int from = 0;
        do {
            int to = Math.min(from + SharedFiles.MOST_PAIRS, pairs.size());
            files.append(file, pairs.subList(from, to));
            from = to;
        } while (from < pairs.size());
    }
    // END SOLUTION
}
