package dev.assay.labs.mapreduce.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.testbed.JobCall;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The student's coordinator with four of the student's workers. */
@Part(id = "D", title = "All together")
final class WholeJobs {
    private static MapReduceSystem computed(MapReduceSolution solution, World world, Workload workload) {
        return new MapReduceSystem(world, workload, solution, solution)
                .startAndReplace(1_000, "a", "b", "c", "d")
                .awaitResult();
    }

    private static World.Setup varyingLatency(MapReduceSolution solution, Schedule schedule) {
        return MapReduceSystem.setup(solution, schedule).withLatency(Latency.millis(1, 20));
    }

    /** Inputs of one line each: the first has so many words, and each further one has one more. */
    private static Workload growingLines(int inputs, int words, int partitions) {
        return Workload.wordCount(
                partitions, IntStream.range(words, words + inputs).mapToObj(Workload::words).toArray(String[]::new));
    }

    private static ToLongFunction<String> drawnMillis(Schedule schedule, long least, long most) {
        return key -> schedule.stream("millis " + key).nextLong(least, most + 1);
    }

    @Test
    @Check(id = "D1", title = "Maps run in parallel, and so do reduces", points = 4,
            keeps = "It observes what the whole design is for: work on several machines at the same time.")
    void parallel(MapReduceSolution solution, Schedules schedules) {
        // Workers that sleep as much as they may begin at most 2 s apart; tasks take longer than that.
        Workload workload = growingLines(4, 21, 4).withMillis(_ -> 3_000, _ -> 700);
        schedules.forEach(schedule -> {
            MapReduceSystem system = computed(solution, new World(MapReduceSystem.setup(solution, schedule)), workload);
            if (!overlap(system.callsOf("map"))) {
                throw Violation.of("parallel", "Four workers must map inputs in parallel, but no two calls overlapped.");
            }
            if (!overlap(system.callsOf("reduce"))) {
                throw Violation.of("parallel", "Four workers must reduce keys in parallel, but no two calls overlapped.");
            }
        });
    }

    /** Only the first call for each key counts: two attempts of one slow task overlap too, and share no work. */
    private static boolean overlap(List<JobCall> calls) {
        Set<String> keys = new HashSet<>();
        long busyUntilMillis = 0;
        for (JobCall call : calls) {
            if (keys.add(call.key())) {
                if (call.fromMillis() < busyUntilMillis) {
                    return true;
                }
                busyUntilMillis = call.toMillis();
            }
        }
        return false;
    }

    @Test
    @Check(id = "D2", title = "Eight maps of a few seconds are each computed once", points = 5, schedules = 5,
            keeps = "It counts the work of both of the student's halves together, where nothing goes wrong.")
    void once(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // 3,800 ms, a sleep of 1,000 ms and 99 calls of 2 ms end before a task may be handed out again.
            Workload workload = growingLines(8, 1, 2).withMillis(drawnMillis(schedule, 2_000, 3_800), _ -> 0);
            computed(solution, new World(MapReduceSystem.setup(solution, schedule)), workload)
                    .requireNothingComputedTwice();
        });
    }

    @Test
    @Check(id = "D3", title = "Some tasks take longer than the timeout; the job still ends, and no worker exits early",
            points = 5, schedules = 5,
            keeps = "Only here is a task slow on every worker, so that several attempts of it always run together.")
    void stragglers(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            computed(solution, new World(varyingLatency(solution, schedule)), withStragglers(14_000));
            if (schedule.includes("tasks that outlast a tolerated timeout")) {
                computed(solution, new World(varyingLatency(solution, schedule)), withStragglers(28_000));
            }
        });
    }

    private static Workload withStragglers(long millis) {
        return growingLines(5, 3, 3)
                .withMillis(line -> line.equals("1:0") ? millis : 300, word -> word.equals("w2") ? millis : 0);
    }

    @Test
    @Check(id = "D4", title = "Workers crash and pause repeatedly, and calls are lost", points = 10,
            schedules = 25,
            keeps = "Only here do several faults meet, in both of the student's halves.")
    @AlsoRuns(stress = "JobStress#faults", schedules = 20)
    void chaos(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Workload workload = growingLines(6, 7, 3)
                    .withMillis(drawnMillis(schedule, 0, 2_000), drawnMillis(schedule, 0, 1_000));
            computed(solution, RandomTrouble.world(varyingLatency(solution, schedule)), workload);
        });
    }
}
