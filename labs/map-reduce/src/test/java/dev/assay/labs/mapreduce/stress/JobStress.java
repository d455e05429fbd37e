package dev.assay.labs.mapreduce.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.testbed.CoordinatorScript;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Trouble;
import dev.assay.labs.mapreduce.testbed.VaryingJob;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Random jobs and random faults. The testbed's monitors check every call, and then the outputs. */
@Part(id = Part.STRESS, title = "Stress")
final class JobStress {
    /** What a real clock shows, which is more than an int holds. */
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    private static MapReduceSystem started(
            MapReduceSolution solution, World.Setup setup, Workload workload, int workers) {
        RandomStream random = setup.schedule().stream("workers");
        MapReduceSystem system = new MapReduceSystem(new World(setup), workload, solution, solution);
        if (random.chance(200)) {
            system.withWideIds();
        }
        String[] names = Arrays.copyOf(new String[] {"a", "b", "c", "d"}, workers);
        return system.startAndReplace(Draw.oneOf(random, 0L, 1_000L, 20_000L), names);
    }

    @Test
    @Check(id = "X1", title = "The coordinator gets requests, reports and idle periods in random order", schedules = 20)
    void coordinator(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("script");
            int maxTasks = random.chance(800) ? 3 : 13;
            CoordinatorScript.play(
                    solution, schedule, random.nextInt(maxTasks + 1), 1 + random.nextInt(maxTasks), script -> {
                        script.pass(random.chance(700) ? 0 : EPOCH_MILLIS);
                        if (random.chance(200)) {
                            script.ask().ifPresent(script::reportEmpty);
                        }
                        script.actAtRandom(random, Draw.oneOf(random, 10, 40, 150));
                    });
        });
    }

    @Test
    @Check(id = "X2", title = "Random jobs without faults", schedules = 15)
    void healthy(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("size");
            Workload workload = RandomJobs.draw(schedule, random.chance(800) ? 3 : 14);
            started(solution, MapReduceSystem.setup(solution, schedule), workload, 1 + random.nextInt(4))
                    .awaitResult()
                    .requireNoTaskRepeated();
        });
    }

    @Test
    @Check(id = "X3", title = "Numbered keys are spread over the partitions")
    void spread(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("keys");
            List<String> keys = Workload.numbered(Draw.oneOf(random, "k", "user:"), 400, Draw.oneOf(random, "", ".x"));
            Workload workload = Workload.wordCount(10, String.join(" ", keys));
            started(solution, MapReduceSystem.setup(solution, schedule), workload, 1)
                    .awaitResult()
                    .requireEvenPartitions();
        });
    }

    @Test
    @Check(id = "X4", title = "One worker loses calls, or cannot reach the coordinator for a long time", schedules = 10)
    void losses(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outage");
            Faults faults = random.chance(600)
                    ? Trouble.randomLosses(schedule)
                    : Trouble.outage(
                            Draw.oneOf(random, "next", "finished"),
                            Draw.oneOf(random, new Fault.Refused(), new Fault.LostRequest()),
                            Draw.oneOf(random, 3, 30, 150));
            started(
                            solution,
                            MapReduceSystem.setup(solution, schedule).withFaults(faults),
                            RandomJobs.draw(schedule, 2),
                            1)
                    .awaitResult()
                    .requireNoTaskRepeated();
        });
    }

    @Test
    @Check(
            id = "X5",
            title = "Workers crash, pause or are slow, and calls are lost",
            schedules = 40,
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void faults(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("size");
            World.Setup setup = MapReduceSystem.setup(solution, schedule)
                    .withLatency(Latency.millis(1, Draw.oneOf(random, 1, 10)))
                    .withFaults(Trouble.random(schedule));
            int workers = 1 + random.nextInt(3);
            if (random.chance(250)) {
                VaryingJob job = new VaryingJob(Draw.scaled(random, 2, 25));
                job.awaitResult(started(solution, setup, job.workload(1 + random.nextInt(3)), workers));
            } else {
                long mapMillis = Draw.oneOf(random, 0L, 0L, 700L, 4_000L);
                long slowKeyMillis = Draw.oneOf(random, 0L, 0L, 12_000L);
                Workload workload = RandomJobs.draw(schedule, 2)
                        .withMillis(_ -> mapMillis, key -> key.equals("a") ? slowKeyMillis : 0);
                started(solution, setup, workload, workers).awaitResult();
            }
        });
    }
}
