package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One job in a world: its files, its coordinator, and workers on machines of their own. */
public final class MapReduceSystem {
    /** The name of the coordinator's port. Only its calls may be lost or refused. */
    public static final String COORDINATOR = "coordinator";

    /** No test has more than four minutes of work and trouble, even for workers that sleep as much as they may. */
    private static final long DEADLINE_MILLIS = 300_000;
    /** Leaves time for a coordinator whose timeout is longer than the convention. */
    private static final long TOLERATED_DEADLINE_MILLIS = 2 * DEADLINE_MILLIS;
    /** A call that is late has arrived after so long. */
    private static final long LATEST_CALL_MILLIS = 1_000;

    private static final String MAPPED_TWICE = "Job.map was called twice for a pair, although no work had to be repeated.";
    private static final String REDUCED_TWICE = "A key was reduced twice, although no work had to be repeated.";

    private final World world;
    private final Workload workload;
    private final MapReduceSolution workers;
    private final List<String> outputNames;
    private final RunLimits limits;
    private final SimulatedFiles files;
    private final CoordinatorService coordinator;
    private final List<JobCall> jobCalls = new ArrayList<>();
    /** How many workers run, or are going to. */
    private int active;
    private boolean hasComputedAfterReport;
    private boolean gradesOrder;

    /**
     * A job without workers.
     *
     * @param coordinators whose coordinator it has
     * @param workers whose workers are started
     */
    public MapReduceSystem(World world, Workload workload, MapReduceSolution coordinators, MapReduceSolution workers) {
        List<String> inputNames = inputNames(workload.inputs().size());
        this.world = world;
        this.workload = workload;
        this.workers = workers;
        this.outputNames = outputNames(workload.partitions());
        this.limits = new RunLimits(world);
        this.files = new SimulatedFiles(world, limits);
        this.coordinator = new CoordinatorService(world, limits, coordinators, inputNames, outputNames, 0);
        world.onCall(Situation::observe);
        for (int input = 0; input < inputNames.size(); input++) {
            files.create(inputNames.get(input), workload.inputs().get(input));
        }
        files.freeze(inputNames);
        files.freeze(outputNames);
    }

    /** A world for a student's solution in which nothing goes wrong, and a call takes 1 ms each way. */
    public static World.Setup setup(MapReduceSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 1));
    }

    static List<String> inputNames(int count) {
        return Workload.numbered("text-", count, ".in");
    }

    static List<String> outputNames(int count) {
        return Workload.numbered("result-", count, ".out");
    }

    /** Spreads the ids that workers see over the whole range of long, as another coordinator might. Call it first. */
    public MapReduceSystem withWideIds() {
        coordinator.renumber(RenumberedIds::wide);
        return this;
    }

    /** Shows workers ids that alternate in sign, as another coordinator might. Call it first. */
    public MapReduceSystem withZigzagIds() {
        coordinator.renumber(RenumberedIds::zigzag);
        return this;
    }

    /** After so many requests, answers Wait until the given time, as if other workers took every task that is due. */
    public MapReduceSystem withLull(int afterRequests, long endMillis) {
        coordinator.lull(afterRequests, endMillis);
        return this;
    }

    /** Requires sorted outputs even in a graded test. Public and stress tests always require them. */
    public MapReduceSystem withGradedOrder() {
        gradesOrder = true;
        return this;
    }

    /** Starts workers now. One that dies stays dead. */
    public MapReduceSystem start(String... names) {
        return startAfter(0, names);
    }

    /** Starts workers after so many milliseconds. One that dies stays dead. */
    public MapReduceSystem startAfter(long millis, String... names) {
        for (String name : names) {
            boot(world.instance(name), millis);
        }
        return this;
    }

    /** Starts workers now. One that dies is replaced after so many milliseconds. */
    public MapReduceSystem startAndReplace(long millis, String... names) {
        for (String name : names) {
            Instance machine = world.instance(name);
            machine.whenDead(() -> boot(machine, millis));
            boot(machine, 0);
        }
        return this;
    }

    private void boot(Instance machine, long afterMillis) {
        active++;
        world.after(afterMillis, () -> machine.begin("run", () -> work(machine)).whenEnded(() -> active--));
    }

    private String work(Instance machine) {
        WorkerMonitor monitor = new WorkerMonitor(machine, coordinator, files, limits);
        TimedJob job = new TimedJob(workload, machine, call -> {
            jobCalls.add(call);
            hasComputedAfterReport |= monitor.hasReportedTask();
        });
        monitor.run(workers.worker(monitor, files, job, monitor));
        return "exits";
    }

    /** Lets time pass until every living worker has exited; then the outputs must be what one process computes. */
    public MapReduceSystem awaitResult() {
        SortedMap<String, String> actual = awaitOutputs();
        workload.sequentialResult().forEach((key, expected) -> {
            String value = actual.remove(key);
            if (value == null) {
                throw Violation.of("result", "A key that map produced is missing from the outputs.",
                        "Job.map produced the key \"" + key + "\", but no output contains it.");
            }
            if (!value.equals(expected)) {
                throw Violation.of("result",
                        "A key has a different value in the outputs than a sequential run of the job computes.",
                        "The key \"" + key + "\" has the value \"" + value
                                + "\" in its output, but a sequential run computes \"" + expected + "\".");
            }
        });
        if (!actual.isEmpty()) {
            throw Violation.of("result", "An output contains a key that no map produced.",
                    "An output has the key \"" + actual.firstKey() + "\", which Job.map never produced.");
        }
        return this;
    }

    /**
     * Lets time pass until every living worker has exited; then the outputs must be sorted, and hold no key twice.
     *
     * @return the values of all outputs, by key
     */
    public SortedMap<String, String> awaitOutputs() {
        boolean hasEnded = world.runUntilPure(() -> active == 0, DEADLINE_MILLIS);
        if (!hasEnded && !Conventions.areEnforced()) {
            hasEnded = world.runUntilPure(() -> active == 0, TOLERATED_DEADLINE_MILLIS);
        }
        if (!hasEnded) {
            String statement = "Worker.run had not returned after five minutes of simulated time.";
            throw Violation.of("ends", statement, statement + world.waiting());
        }
        world.runFor(LATEST_CALL_MILLIS);
        SortedMap<String, String> all = new TreeMap<>();
        for (String output : outputNames) {
            if (!files.exists(output)) {
                throw Violation.of("result", "All workers have ended, but an output does not exist.",
                        "All workers have ended, but the output " + output + " does not exist.");
            }
            String previous = "";
            for (Pair pair : files.existing(output)) {
                if (all.put(pair.key(), pair.value()) != null) {
                    throw Violation.of("result", "A key occurs twice in the outputs.",
                            "The key \"" + pair.key() + "\" must be in the outputs once, but occurs again in " + output
                                    + ".");
                }
                if (previous.compareTo(pair.key()) > 0 && (gradesOrder || Conventions.areEnforced())) {
                    throw Violation.of("sorted", "An output is not sorted by key in the order of String.compareTo.",
                            "The output " + output + " is not sorted by key: \"" + pair.key() + "\" comes after \""
                                    + previous + "\".");
                }
                previous = pair.key();
            }
        }
        return all;
    }

    /** Requires partitions of similar size; for a finished job of ten partitions and 400 numbered keys. */
    public void requireEvenPartitions() {
        for (String output : outputNames) {
            int size = files.existing(output).size();
            Require.that("spread", size >= 10 && size <= 120,
                    "Of 400 keys that differ in a number, one of ten partitions got fewer than 10 or more than 120.",
                    "Each of ten partitions must get 10 to 120 of the 400 keys, but " + output + " got " + size + ".");
        }
    }

    /** How many keys each output has, once the job has ended. */
    public List<Integer> outputSizes() {
        return outputNames.stream().map(output -> files.existing(output).size()).toList();
    }

    /** The calls so far of {@code map} or of {@code reduce}, in the order in which they began. */
    public List<JobCall> callsOf(String function) {
        return jobCalls.stream().filter(call -> call.function().equals(function)).toList();
    }

    /** Like {@link #requireNothingComputedTwice}, but a graded test ignores extra calls before a task's first report. */
    public void requireNoTaskRepeated() {
        if (hasComputedAfterReport || Conventions.areEnforced()) {
            requireNothingComputedTwice();
        }
    }

    /** Requires that no work was repeated; for runs in which no attempt is lost or overtaken by another. */
    public void requireNothingComputedTwice() {
        Map<String, Integer> unmapped = new HashMap<>();
        workload.inputs().forEach(input -> input.forEach(pair -> unmapped.merge(pair.key(), 1, Integer::sum)));
        Set<String> reduced = new HashSet<>();
        for (JobCall call : jobCalls) {
            boolean isMap = call.function().equals("map");
            if (isMap && !unmapped.containsKey(call.key())) {
                throw Violation.of("once", "Job.map was called with a key that is in no input.",
                                "Job.map was called with the key \"" + call.key() + "\", which is in no input.")
                        .withHint("Read the input file, and pass the key and the value of each of its pairs to map.");
            }
            if (isMap ? unmapped.merge(call.key(), -1, Integer::sum) < 0 : !reduced.add(call.key())) {
                throw Violation.of("once", isMap ? MAPPED_TWICE : REDUCED_TWICE,
                        "Job." + call.function() + " was called twice for the key \"" + call.key()
                                + "\", although no worker had crashed or been slow.");
            }
        }
    }
}
