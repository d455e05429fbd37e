package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Returned;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Holds each answer of a coordinator against what it has answered and been told before. */
final class CoordinatorMonitor {
    private static final long EARLIEST_MILLIS = 5_000;
    private static final long LATEST_MILLIS = 10_000;

    private final World world;
    private final RunLimits limits;
    private final List<String> inputs;
    private final List<String> outputs;

    // A task is known by its file here: a map by its input, a reduce by its output.
    private final Map<Long, String> taskOfId = new HashMap<>();
    private final Map<String, Long> handedOutMillis = new HashMap<>();
    private final Map<String, List<List<String>>> reports = new HashMap<>();
    /** For each map, those of its reports that agree with all reduces so far. */
    private final Map<String, List<List<String>>> reportsInUse = new HashMap<>();

    CoordinatorMonitor(World world, RunLimits limits, List<String> inputs, List<String> outputs) {
        this.world = world;
        this.limits = limits;
        this.inputs = inputs;
        this.outputs = outputs;
    }

    void reported(long id, List<String> files) {
        String task = taskOfId.get(id);
        List<List<String>> all = reports.computeIfAbsent(task, _ -> new ArrayList<>());
        all.add(files);
        world.writes("reports", task, all.size() - 1, all.size());
    }

    void answered(Task answer) {
        switch (answer) {
            case null -> throw limits.broken("API", "The coordinator answers next() with null.");
            case MapTask map -> checkMap(map);
            case ReduceTask reduce -> checkReduce(reduce);
            case Wait _ -> checkWait();
            case Exit _ -> checkExit();
        }
    }

    private void checkMap(MapTask map) {
        if (map.input() == null || !inputs.contains(map.input())) {
            throw limits.broken("task", "The coordinator handed out a map whose input is not one of the job's inputs.",
                    "A map is to read " + map.input() + ", which is not an input of the job.");
        }
        if (map.partitions() != outputs.size()) {
            throw limits.broken("task",
                    "The coordinator handed out a map whose number of partitions is not the number of outputs.",
                    "A map is to write " + map.partitions() + " partitions, but the job has " + outputs.size()
                            + " outputs.");
        }
        checkAttempt(map.id(), map.input());
    }

    private void checkReduce(ReduceTask reduce) {
        if (reduce.output() == null || !outputs.contains(reduce.output())) {
            throw limits.broken("task",
                    "The coordinator handed out a reduce whose output is not one of the job's outputs.",
                    "A reduce is to make " + reduce.output() + ", which is not an output of the job.");
        }
        List<String> open = unreported(inputs);
        if (!open.isEmpty()) {
            throw limits.broken("phase", "The coordinator handed out a reduce before all maps had been reported.",
                    "A reduce is handed out although no worker has reported the map of " + open.getFirst() + ".");
        }
        checkAttempt(reduce.id(), reduce.output());
        checkFiles(reduce.output(), Returned.list("The list of files for a reduce", String.class, reduce.files()));
    }

    private void checkFiles(String output, List<String> files) {
        if (files.size() != inputs.size()) {
            throw limits.broken("task",
                    "The coordinator handed out a reduce that did not have exactly one file for each map.",
                    "The reduce for " + output + " gets " + files.size() + " files, but needs one from each of "
                            + inputs.size() + " maps.");
        }
        int partition = outputs.indexOf(output);
        Predicate<List<String>> isRead = report -> files.contains(report.get(partition));
        for (String input : inputs) {
            if (reports.get(input).stream().noneMatch(isRead)) {
                throw limits.broken("task",
                        "The coordinator handed out a reduce without the file that one of the maps had reported for "
                                + "its partition.",
                        "The reduce for " + output + " does not get the file that the map of " + input
                                + " has reported for its partition.");
            }
            List<List<String>> agreeing =
                    reportsInUse.getOrDefault(input, reports.get(input)).stream().filter(isRead).toList();
            if (agreeing.isEmpty()) {
                throw limits.broken("mixed",
                        "The coordinator gave reduces files from two different attempts of the same map.",
                        "The reduce for " + output + " gets a file from one attempt of the map of " + input
                                + ", but an earlier reduce got a file from another attempt.");
            }
            reportsInUse.put(input, agreeing);
        }
    }

    private void checkAttempt(long id, String task) {
        if (isReported(task)) {
            throw limits.broken("again",
                    "The coordinator handed out a task again although one of its attempts had been reported.",
                    "The task for " + task + " is handed out again although it was reported.");
        }
        if (handedOutMillis.containsKey(task) && ageMillis(task) < EARLIEST_MILLIS) {
            throw limits.broken("again",
                    "The coordinator handed out a task again less than 5,000 ms after its latest attempt.",
                    "The task for " + task + " is handed out again " + ageMillis(task)
                            + " ms after its latest attempt, which has at least 5,000 ms.");
        }
        if (taskOfId.putIfAbsent(id, task) != null) {
            throw limits.broken("id", "The coordinator gave two attempts the same id.",
                    "An attempt of the task for " + task + " has the id " + id + ", which an earlier attempt, for "
                            + taskOfId.get(id) + ", has too.");
        }
        handedOutMillis.put(task, world.nowMillis());
    }

    private void checkWait() {
        List<String> open = openInThisPhase();
        if (open.isEmpty()) {
            throw limits.broken("exit", "The coordinator says Wait although every task was reported.");
        }
        for (String task : open) {
            if (!handedOutMillis.containsKey(task)) {
                throw limits.broken("due",
                        "The coordinator answered Wait although a task could begin that had never been handed out.",
                        "The coordinator says Wait although the task for " + task
                                + " could begin and was never handed out.");
            }
            if (ageMillis(task) > LATEST_MILLIS) {
                throw limits.broken("due",
                        "The coordinator answered Wait although the latest attempt of an unreported task was more "
                                + "than 10,000 ms old.",
                        "The coordinator says Wait although the task for " + task + " has had no report for "
                                + ageMillis(task) + " ms; after 10,000 ms it is due again.");
            }
        }
    }

    private void checkExit() {
        List<String> open = openInThisPhase();
        if (!open.isEmpty()) {
            throw limits.broken("exit", "The coordinator answered Exit before all tasks had been reported.",
                    "The coordinator says Exit although no worker has reported the task for " + open.getFirst() + ".");
        }
    }

    private List<String> openInThisPhase() {
        List<String> maps = unreported(inputs);
        return maps.isEmpty() ? unreported(outputs) : maps;
    }

    private List<String> unreported(List<String> tasks) {
        List<String> open = new ArrayList<>(tasks);
        open.removeIf(this::isReported);
        return open;
    }

    private boolean isReported(String task) {
        world.reads("reports", task);
        return reports.containsKey(task);
    }

    private long ageMillis(String task) {
        return world.nowMillis() - handedOutMillis.get(task);
    }
}
