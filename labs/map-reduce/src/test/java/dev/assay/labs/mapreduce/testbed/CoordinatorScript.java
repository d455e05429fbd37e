package dev.assay.labs.mapreduce.testbed;

import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.Exit;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.Task.Wait;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A coordinator without workers: the test asks and reports in their place, by calls that take no time. Each answer is
 * judged by {@link CoordinatorMonitor}, so a script only says what happens.
 */
public final class CoordinatorScript {
    /** The pause before a coordinator that is late with a timeout is asked again. */
    private static final long RETRY_MILLIS = 5_000;

    private final CoordinatorService coordinator;
    private final Time clock;
    private final Map<Long, List<String>> filesOfAttempt = new HashMap<>();
    /** Counts down, so that a name tells nothing about its map or its partition. */
    private int fileNumber = 999;
    /** When the script last let time pass. It expects the tasks that were overdue then. */
    private long scriptMillis;

    private CoordinatorScript(CoordinatorService coordinator, Time clock) {
        this.coordinator = coordinator;
        this.clock = clock;
    }

    /** Plays a script to a new coordinator of so many maps and reduces, whose clock begins at 0. */
    public static void play(
            MapReduceSolution solution, Schedule schedule, int maps, int reduces, Consumer<CoordinatorScript> script) {
        play(solution, schedule, maps, reduces, 0, script);
    }

    /** The same with a clock that begins at {@code startMillis}, which is at least 0. */
    public static void play(MapReduceSolution solution, Schedule schedule, int maps, int reduces, long startMillis,
            Consumer<CoordinatorScript> script) {
        schedule.trial().runCase(() -> {
            World world = new World(MapReduceSystem.setup(solution, schedule).withLatency(Latency.NONE));
            CoordinatorService coordinator = new CoordinatorService(world, new RunLimits(world), solution,
                    MapReduceSystem.inputNames(maps), MapReduceSystem.outputNames(reduces), startMillis);
            Instance workers = world.instance("workers");
            workers.begin("ask and report", () -> {
                script.accept(new CoordinatorScript(coordinator, workers.clock()));
                return "done";
            });
            world.runToRest();
        });
    }

    /** Asks for a task, and again after a Wait that a graded test merely tolerates; empty after Wait or Exit. */
    public Optional<Task> ask() {
        CoordinatorMonitor monitor = coordinator.monitor();
        Task answer = coordinator.next();
        while (answer instanceof Wait && (monitor.wasWaitNeedless() || monitor.hasTaskOverdueSince(scriptMillis))) {
            if (!monitor.wasWaitNeedless()) {
                clock.sleep(RETRY_MILLIS);
            }
            answer = coordinator.next();
        }
        return Optional.of(answer).filter(task -> task instanceof MapTask || task instanceof ReduceTask);
    }

    /** Takes a task of an unfinished job. If none is due, it first lets the running attempts time out. */
    public Task take() {
        return ask().orElseGet(() -> {
            pass(10_001);
            return ask().orElseThrow();
        });
    }

    /** Asks until the answer is to wait or to exit, and gives the tasks before that. */
    public List<Task> takeAll() {
        List<Task> taken = new ArrayList<>();
        for (Optional<Task> task = ask(); task.isPresent(); task = ask()) {
            taken.add(task.get());
        }
        return taken;
    }

    /** Reports an attempt of a map or a reduce; with the same files if it was reported before. */
    public void report(Task attempt) {
        switch (attempt) {
            case MapTask map -> coordinator.finished(map.id(), filesOfAttempt.computeIfAbsent(map.id(),
                    _ -> Stream.generate(() -> "file-" + fileNumber--).limit(map.partitions()).toList()));
            case ReduceTask reduce -> coordinator.finished(reduce.id(), List.of());
            case Wait _, Exit _ -> throw new IllegalArgumentException(attempt + " is nothing to report");
        }
    }

    /** Reports an attempt as a worker does that has nothing to write: all partitions of a map share one file. */
    public void reportEmpty(Task attempt) {
        if (attempt instanceof MapTask map) {
            filesOfAttempt.computeIfAbsent(
                    map.id(), _ -> Collections.nCopies(map.partitions(), "file-" + fileNumber--));
        }
        report(attempt);
    }

    /** Asks, reports any earlier attempt and lets time pass, so many times in random order; then finishes the job. */
    public void actAtRandom(RandomStream random, int steps) {
        int reportPermille = Draw.oneOf(random, 30, 300, 300, 500);
        List<Task> attempts = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            if (!attempts.isEmpty() && random.chance(reportPermille)) {
                report(random.chance(500) ? attempts.getLast() : Draw.from(random, attempts));
            } else if (random.chance(300)) {
                pass(Draw.oneOf(random, 4_999L, 10_001L, random.nextLong(1, 14_000), random.nextLong(1, 14_000)));
            } else {
                ask().ifPresent(attempts::add);
            }
        }
        pass(10_001);
        doAllDue();
        attempts.forEach(this::report);
        ask();
    }

    /** Lets so many milliseconds pass. */
    public void pass(long millis) {
        clock.sleep(millis);
        scriptMillis = clock.now();
    }

    /** Takes and reports tasks until the answer is to wait or to exit. */
    public void doAllDue() {
        for (Optional<Task> task = ask(); task.isPresent(); task = ask()) {
            report(task.get());
        }
    }
}
