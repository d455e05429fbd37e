package dev.assay.labs.mapreduce.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Trouble;
import dev.assay.labs.mapreduce.testbed.VaryingJob;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Draw;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** Enumerates large jobs, long waits and pairs of faults. Every job fits in five minutes and 20,000 calls. */
@Part(id = Part.STRESS, title = "Stress")
final class WorkerStress {
    /** The end of a long wait. It leaves the slowest permitted worker ample time for a small job. */
    private static final long CALM_MILLIS = 200_000;
    /** Ends an outage early for a worker that retries without sleeping. */
    private static final int MAX_FAILURES = 520;
    /** Long enough for any coordinator to give a task to a second worker. */
    private static final long HOLD_MILLIS = 15_000;

    private static final Workload SMALL = Workload.wordCount(1, Workload.words(2));

    private static MapReduceSystem system(MapReduceSolution solution, World world, Workload workload) {
        return new MapReduceSystem(world, workload, solution, solution).withZigzagIds();
    }

    @Test
    @Check(
            id = "X7",
            title = "Jobs have many pairs, files or unusual texts, and a worker waits for minutes",
            hint = "If smaller jobs work, check every buffer and limit in your worker. Keys and values can be any"
                    + " strings, ids can be negative, and reduce needs all values of a key in one call.",
            hintFor = "result")
    void sizes(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World.Setup setup = MapReduceSystem.setup(solution, schedule);
            Explorer.everyCase(schedule, largeJobs(), job -> {
                MapReduceSystem system = system(solution, new World(setup), job)
                        .withGradedOrder()
                        .start("a");
                if (job.inputs().size() + job.partitions() > 50) {
                    system.start("b", "c");
                }
                int pairs = job.inputs().stream().mapToInt(List::size).sum();
                Require.that(
                        "once",
                        system.awaitResult().callsOf("map").size() >= pairs,
                        "Job.map was not called for every pair of the inputs. Equal pairs each need their own call.");
            });
            Explorer.everyCase(
                    schedule,
                    List.of(0, 1, 2),
                    requests -> system(solution, new World(setup), SMALL)
                            .withLull(requests, CALM_MILLIS)
                            .start("a")
                            .awaitResult());
        });
    }

    private static List<Workload> largeJobs() {
        List<String> texts = new ArrayList<>(Draw.confusables("key", "\0\1\37\r|;/#\\\""));
        texts.addAll(
                List.of("key", "null", "\uffff", "\ud83d\ude00", "x".repeat(1_100) + "1", "x".repeat(1_100) + "2"));
        List<Pair> unusual = texts.stream().map(text -> new Pair(text, text)).toList();
        return List.of(
                Workload.wordCount(1)
                        .withInputs(List.of(
                                unusual, List.of(), unusual.reversed(), Collections.nCopies(3, unusual.getFirst())))
                        .withFunctions(
                                (key, value) -> List.of(new Pair(key, value)), (_, values) -> Workload.joined(values)),
                Workload.wordCount(3, Workload.words(130), Workload.words(300)),
                Workload.wordCount(1, Workload.words(1_100), Workload.words(30)),
                Workload.wordCount(2, "hot hot\n".repeat(1_050) + "cold"),
                Workload.wordCount(1, Collections.nCopies(131, "a b").toArray(String[]::new)),
                Workload.wordCount(131, Workload.words(200), Workload.words(200)));
    }

    /** After {@code start} calls of the coordinator, one suffers the first fault, and so many more the second. */
    private record Failures(int start, Fault first, Fault rest, int count) {}

    @Test
    @Check(id = "X8", title = "Each call of the coordinator fails twice in different ways, or for minutes")
    void outages(MapReduceSolution solution, Schedules schedules) {
        List<Failures> cases = new ArrayList<>();
        for (int start = 0; start < 5; start++) {
            for (Fault first : Trouble.LOSSES) {
                for (Fault second : Trouble.LOSSES) {
                    cases.add(new Failures(start, first, second, 1));
                }
            }
            cases.add(new Failures(start, new Fault.LostReply(), new Fault.Refused(), MAX_FAILURES));
            cases.add(new Failures(start, new Fault.Refused(), new Fault.LostRequest(), MAX_FAILURES));
        }
        schedules.forEach(schedule -> Explorer.everyCase(schedule, cases, one -> {
            World world = new World(MapReduceSystem.setup(solution, schedule)
                    .withFaults(Faults.streak(Trouble::canBeLost, call -> call == one.start(), one.first())));
            AtomicInteger failures = new AtomicInteger();
            world.outages()
                    .begin(
                            call -> Trouble.canBeLost(call)
                                    && (failures.get() > 0
                                            || !world.injectedFaults().isEmpty())
                                    && failures.incrementAndGet() <= one.count(),
                            one.rest(),
                            CALM_MILLIS);
            system(solution, world, SMALL).start("a").awaitResult().requireNoTaskRepeated();
        }));
    }

    @Test
    @Check(
            id = "X9",
            title = "Two attempts crash or pause, while map and reduce vary from call to call",
            hint = "Each attempt needs its own files, and must leave nothing in the worker's fields. An output"
                    + " that already exists may differ from yours, and is still correct.",
            hintFor = "result")
    void takeovers(MapReduceSolution solution, Schedules schedules) {
        Predicate<PortCall> working = call -> !call.operation().equals("next");
        Disturbance stop = Disturbance.of(working, List.of(new Fault.CrashAfter(), new Fault.Pause(11_000)));
        schedules.forEach(schedule -> {
            Explorer explorer = new Explorer(MapReduceSystem.setup(solution, schedule));
            // The replacement finds the task overdue, so it repeats that task and then goes on to others.
            explorer.everyCallOf(
                    working.and(call -> call.number() < 60),
                    List.of(new Fault.CrashAfter(), new Fault.Pause(CALM_MILLIS)),
                    world -> vary(solution, world, 3, "a"));
            explorer.everyPair(120, stop, stop, world -> vary(solution, world, 1, "a", "b"));
            Explorer.everyCase(
                    schedule,
                    List.of("read", "compute", "append", "rename"),
                    step -> inLockstep(solution, MapReduceSystem.setup(solution, schedule), step));
        });
    }

    /** Holds all attempts at one step until their task is overdue, and releases them in the same millisecond. */
    private static void inLockstep(MapReduceSolution solution, World.Setup setup, String heldStep) {
        AtomicReference<World> world = new AtomicReference<>();
        ToLongFunction<String> delayMillis = step -> {
            long now = world.get().nowMillis();
            return step.startsWith(heldStep) && now < 2 * HOLD_MILLIS ? HOLD_MILLIS - now % HOLD_MILLIS : 0;
        };
        world.set(new World(setup.withFaults(call -> {
            long millis = delayMillis.applyAsLong(call.operation());
            return millis > 0 ? new Fault.Pause(millis) : Faults.NONE;
        })));
        ToLongFunction<String> computing = _ -> delayMillis.applyAsLong("compute");
        system(solution, world.get(), SMALL.withMillis(computing, computing))
                .start("a", "b")
                .awaitResult();
    }

    private static void vary(MapReduceSolution solution, World world, int partitions, String... workers) {
        VaryingJob job = new VaryingJob(2 * partitions);
        job.awaitResult(system(solution, world, job.workloadWithVaryingReduce(partitions))
                .startAndReplace(11_000, workers));
    }
}
