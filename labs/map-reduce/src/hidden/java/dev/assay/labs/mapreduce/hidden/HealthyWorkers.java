package dev.assay.labs.mapreduce.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The student's workers with the reference's coordinator, where nothing goes wrong. */
@Part(id = "A", title = "Workers without faults")
final class HealthyWorkers {
    private static MapReduceSystem computed(
            MapReduceSolution solution, Schedule schedule, Workload workload, String... workers) {
        return system(solution, schedule, workload).start(workers).awaitResult();
    }

    private static MapReduceSystem system(MapReduceSolution solution, Schedule schedule, Workload workload) {
        World world = new World(MapReduceSystem.setup(solution, schedule));
        return new MapReduceSystem(world, workload, Submission.reference(MapReduceSolution.class), solution);
    }

    @Test
    @Check(id = "A1", title = "One worker counts the words of three inputs", points = 4,
            keeps = "It is the plainest job: a worker that is right in the main earns these points.",
            hint = "Map every pair of the input, choose the partition by the produced key alone, and report the"
                    + " files in partition order. Write every pair, under names with the attempt's id and the"
                    + " partition. Call reduce once for each key of this task, with the values from all its files.",
            hintFor = "result")
    void counts(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(3,
                "the tide comes in and the tide goes out\n\nthe boats go out with the tide",
                "gulls follow the boats\nand the boats follow the herring in and out of the bay",
                "no herring no boats no gulls\nonly the tide comes back to this empty bay");
        schedules.forEach(schedule -> computed(solution, schedule, workload, "a").requireNoTaskRepeated());
    }

    @Test
    @Check(id = "A2", title = "Two workers make an index of the lines in which each word occurs", points = 3,
            keeps = "It is the plainest job with two workers, and with different values for one key.",
            hint = "If jobs with one worker work, check that workers that run at the same time use different"
                    + " file names, and put a key into the same partition. An attempt's id can be any long.",
            hintFor = "result")
    void index(MapReduceSolution solution, Schedules schedules) {
        // Two inputs of equal size keep the workers in step, so that they write at the same moments in both phases.
        Workload workload = Workload.wordCount(3, "oak ash elm fir\nyew oak pine", "pine yew fir\nelm ash oak oak")
                .withFunctions((place, line) -> Workload.eachWord(line, place), (_, places) -> Workload.joined(places));
        schedules.forEach(schedule -> {
            computed(solution, schedule, workload, "a", "b");
            system(solution, schedule, workload).withWideIds().start("a", "b").awaitResult();
        });
    }

    @Test
    @Check(id = "A3", title = "400 keys are spread over ten partitions", points = 4,
            hint = "If other jobs work, check negative hash codes. In Java, % of a negative number can be"
                    + " negative, and so is Math.abs(Integer.MIN_VALUE). Use Math.floorMod.",
            hintFor = "result")
    void spread(MapReduceSolution solution, Schedules schedules) {
        Workload workload =
                Workload.wordCount(10, String.join(" ", Workload.numbered("p/", 399, ".htm")), Workload.LEAST_HASH);
        schedules.forEach(schedule -> computed(solution, schedule, workload, "a").requireEvenPartitions());
    }

    @Test
    @Check(id = "A4", title = "Keys and values can be any strings, and duplicate pairs all count", points = 3,
            hint = "If simpler jobs work, check that you do not trim, skip or merge any key or value. Empty"
                    + " strings and equal pairs count, and the partition depends on the key alone.",
            hintFor = "result")
    void texts(MapReduceSolution solution, Schedules schedules) {
        List<Pair> pairs = new ArrayList<>();
        for (String key : Workload.AWKWARD_TEXTS) {
            pairs.add(new Pair(key, " " + key));
        }
        pairs.addAll(List.of(new Pair("none", ""), new Pair("b", ""), new Pair("b", "x"), new Pair("b", "x")));
        schedules.forEach(schedule -> {
            for (int partitions : List.of(1, 3)) {
                Workload workload = Workload.wordCount(partitions)
                        .withInputs(List.of(pairs, pairs.subList(0, 4)))
                        .withFunctions((key, value) -> List.of(new Pair(key, value)),
                                (key, values) -> key.equals("none") ? "" : "<" + Workload.joined(values) + ">");
                system(solution, schedule, workload).withGradedOrder().start("a").awaitResult();
            }
        });
    }

    @Test
    @Check(id = "A5", title = "One worker waits while the other one needs nine seconds for a map", points = 2,
            keeps = "It shows mistakes in waiting where nothing else goes wrong.")
    void waits(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(1, Workload.words(3)).withMillis(_ -> 9_000, _ -> 0);
        schedules.forEach(schedule -> computed(solution, schedule, workload, "a", "b"));
    }

    @Test
    @Check(id = "A6", title = "Files of 0, 1, 19, 20, 21, 40 and 41 pairs, and a job without inputs", points = 2,
            hint = "If other jobs work, check how you divide a file into appends of at most 20 pairs. Each pair must"
                    + " be written once, including those of a last append that is not full.",
            hintFor = "result")
    void sizes(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : List.of(0, 1, 19, 20, 21, 40, 41)) {
                Workload workload = Workload.wordCount(1, Workload.words(size));
                schedule.trial().runCase(() -> computed(solution, schedule, workload, "a"));
            }
            computed(solution, schedule, Workload.wordCount(2), "a");
        });
    }

    @Test
    @Check(id = "A7", title = "Thirteen maps write twelve partitions each", points = 2,
            hint = "If smaller jobs work, check your file names. Attempt 1 with partition 11 needs a different"
                    + " name from attempt 11 with partition 1.",
            hintFor = "result")
    @AlsoRuns(stress = "JobStress#healthy", schedules = 8, submitted = "worker")
    @AlsoRuns(stress = "WorkerStress#sizes", schedules = 1, submitted = "worker")
    void many(MapReduceSolution solution, Schedules schedules) {
        String[] texts = Collections.nCopies(13, Workload.words(30)).toArray(String[]::new);
        schedules.forEach(schedule -> computed(solution, schedule, Workload.wordCount(12, texts), "a", "b", "c"));
    }
}
