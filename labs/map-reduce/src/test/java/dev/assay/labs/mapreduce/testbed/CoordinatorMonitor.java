package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Conventions;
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
    private static final long TOLERATED_EARLIEST_MILLIS = 2_000;
    /** A longer timeout would outlast the pauses of workers, so that no task had two attempts at once. */
    private static final long TOLERATED_LATEST_MILLIS = 20_000;

    private static final int TOLERATED_NEEDLESS_WAITS = 2;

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
    /** How many answers in a row were Wait where a new task or Exit was due. */
    private int needlessWaits;

    CoordinatorMonitor(World world, RunLimits limits, List<String> inputs, List<String> outputs) {
        this.world = world;
        this.limits = limits;
        this.inputs = inputs;
        this.outputs = outputs;
    }

    void reported(long id, List<String> files) {
        String task = taskOfId.get(id);
        List<List<String>> all = reports.computeIfAbsent(task, _ -> new ArrayList<>());
        Situation.RIVAL_REPORT.reachedIf(reportsInUse.containsKey(task) && !all.contains(files));
        Situation.MANY_ATTEMPTS.reachedIf(all.isEmpty() && taskOfId.size() > 1_000);
        Situation.ANCIENT_REPORT.reachedIf(all.isEmpty() && ageMillis(task) >= 86_400_000);
        all.add(files);
        world.writes("reports", task, all.size() - 1, all.size());
    }

    /** Whether the latest Wait took the place of a new task or of Exit. */
    boolean wasWaitNeedless() {
        return needlessWaits > 0;
    }

    /** Whether a task was overdue at the given time, and has been neither handed out nor reported since. */
    boolean hasTaskOverdueSince(long millis) {
        return handedOutMillis.entrySet().stream()
                .anyMatch(task -> !reports.containsKey(task.getKey()) && millis - task.getValue() > LATEST_MILLIS);
    }

    void answered(Task answer) {
        if (!(answer instanceof Wait)) {
            needlessWaits = 0;
        }
        switch (answer) {
            case null -> throw limits.broken("API", "next() returned null. It must return a task, Wait or Exit.");
            case MapTask map -> checkMap(map);
            case ReduceTask reduce -> checkReduce(reduce);
            case Wait _ -> checkWait();
            case Exit _ -> checkExit();
        }
    }

    private void checkMap(MapTask map) {
        if (map.input() == null || !inputs.contains(map.input())) {
            throw limits.broken("task", "The coordinator handed out a map whose input is not one of the job's inputs.",
                    "next() returned a map for " + map.input() + ", which is not an input of the job.");
        }
        if (map.partitions() != outputs.size()) {
            throw limits.broken("task",
                    "The coordinator handed out a map whose number of partitions is not the number of outputs.",
                    "next() returned a map with " + map.partitions() + " partitions, but it needs one for each of the "
                            + outputs.size() + " outputs.");
        }
        checkAttempt(map.id(), map.input());
    }

    private void checkReduce(ReduceTask reduce) {
        if (reduce.output() == null || !outputs.contains(reduce.output())) {
            throw limits.broken("task",
                    "The coordinator handed out a reduce whose output is not one of the job's outputs.",
                    "next() returned a reduce for " + reduce.output() + ", which is not an output of the job.");
        }
        List<String> open = unreported(inputs);
        if (!open.isEmpty()) {
            throw limits.broken("phase", "The coordinator handed out a reduce before all maps had been reported.",
                    "next() returned a reduce before any worker had reported the map of " + open.getFirst() + ".");
        }
        checkAttempt(reduce.id(), reduce.output());
        checkFiles(reduce.output(), Returned.list("The list of files for a reduce", String.class, reduce.files()));
    }

    private void checkFiles(String output, List<String> files) {
        if (files.size() != inputs.size()) {
            throw limits.broken("task",
                    "The coordinator handed out a reduce that did not have exactly one file for each map.",
                    "next() gave the reduce for " + output + " " + files.size() + " files, but it needs one from each of "
                            + inputs.size() + " maps.");
        }
        Situation.MANY_MAPS.reachedIf(files.size() > 128);
        int partition = outputs.indexOf(output);
        Predicate<List<String>> isRead = report -> files.contains(report.get(partition));
        for (String input : inputs) {
            if (reports.get(input).stream().noneMatch(isRead)) {
                throw limits.broken("task",
                        "The coordinator handed out a reduce without the file that one of the maps had reported for "
                                + "its partition.",
                        "next() gave the reduce for " + output + " the files " + files + ", but it needs "
                                + reports.get(input).getFirst().get(partition) + ", which the map of " + input
                                + " reported for its partition.");
            }
            List<List<String>> agreeing =
                    reportsInUse.getOrDefault(input, reports.get(input)).stream().filter(isRead).toList();
            if (agreeing.isEmpty()) {
                throw limits.broken("mixed",
                        "The coordinator gave reduces files from two different attempts of the same map.",
                        "next() gave the reduce for " + output + " a file from one attempt of the map of " + input
                                + ", but an earlier reduce got a file from another attempt.");
            }
            reportsInUse.put(input, agreeing);
        }
    }

    private void checkAttempt(long id, String task) {
        if (isReported(task)) {
            throw limits.broken("again",
                    "The coordinator handed out a task again although one of its attempts had been reported.",
                    "next() handed out the task for " + task + " again, although it had been reported as finished.");
        }
        if (handedOutMillis.containsKey(task)
                && Conventions.fallsBelow(ageMillis(task), EARLIEST_MILLIS, TOLERATED_EARLIEST_MILLIS)) {
            throw limits.broken("again",
                    "The coordinator handed out a task again less than 5,000 ms after its latest attempt.",
                    "next() handed out the task for " + task + " again " + ageMillis(task)
                            + " ms after its latest attempt. It must wait at least 5,000 ms.");
        }
        if (taskOfId.putIfAbsent(id, task) != null) {
            throw limits.broken("id", "The coordinator gave two attempts the same id.",
                    "next() must give each attempt a new id, but used " + id + " for " + taskOfId.get(id)
                            + " and then again for " + task + ".");
        }
        Situation.JUST_DUE.reachedIf(handedOutMillis.containsKey(task) && ageMillis(task) == LATEST_MILLIS + 1);
        handedOutMillis.put(task, world.nowMillis());
    }

    private void checkWait() {
        List<String> open = openInThisPhase();
        if (open.isEmpty() || !handedOutMillis.keySet().containsAll(open)) {
            needlessWaits++;
            if (!Conventions.exceeds(needlessWaits, 0, TOLERATED_NEEDLESS_WAITS)) {
                return;
            }
        }
        if (open.isEmpty()) {
            throw limits.broken("exit", "next() must return Exit once every task is reported, but returned Wait.");
        }
        for (String task : open) {
            if (!handedOutMillis.containsKey(task)) {
                throw limits.broken("due",
                        "The coordinator answered Wait although a task could begin that had never been handed out.",
                        "next() returned Wait, although the task for " + task
                                + " could start and had never been handed out.");
            }
            if (Conventions.exceeds(ageMillis(task), LATEST_MILLIS, TOLERATED_LATEST_MILLIS)) {
                throw limits.broken("due",
                        "The coordinator answered Wait although the latest attempt of an unreported task was more "
                                + "than 10,000 ms old.",
                        "next() returned Wait, although the latest attempt for " + task + " had been unreported for "
                                + ageMillis(task) + " ms. After 10,000 ms, the task must be handed out again.");
            }
        }
    }

    private void checkExit() {
        List<String> open = openInThisPhase();
        if (!open.isEmpty()) {
            throw limits.broken("exit", "The coordinator answered Exit before all tasks had been reported.",
                    "next() returned Exit before any worker had reported the task for " + open.getFirst() + ".");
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
