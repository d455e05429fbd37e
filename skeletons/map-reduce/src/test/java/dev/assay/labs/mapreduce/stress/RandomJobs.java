package dev.assay.labs.mapreduce.stress;

import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Draws jobs. Their functions depend only on their arguments, so a sequential run gives the expected result. */
final class RandomJobs {
    private static final List<String> VOCABULARY = Stream.of(
                    Workload.AWKWARD_TEXTS, List.of(Workload.LEAST_HASH, "herring"), Workload.numbered("w", 45, ""))
            .flatMap(List::stream)
            .toList();
    private static final List<String> VALUES = List.of("", "x", "x", " y", "1");

    private RandomJobs() {}

    /**
     * A job whose functions take no time.
     *
     * @param maxTasks the largest number of inputs, and of partitions
     */
    static Workload draw(Schedule schedule, int maxTasks) {
        RandomStream random = schedule.stream("job");
        List<List<Pair>> inputs = Stream.generate(() -> input(random))
                .limit(random.chance(60) ? 0 : Draw.scaled(random, 1, maxTasks))
                .toList();
        // One append takes 20 pairs, so the sizes around 20 and 40 matter most.
        int maxPairs = Draw.oneOf(random, 1, 3, 3, 8, 19, 20, 21, 40, 41);
        return Workload.wordCount(Draw.scaled(random, 1, maxTasks))
                .withInputs(inputs)
                .withFunctions(
                        (key, value) -> pairs(schedule.stream("map " + key + "=" + value), maxPairs),
                        (key, values) -> key.equals("b") ? "" : "<" + Workload.joined(values) + ">");
    }

    private static List<Pair> input(RandomStream random) {
        List<Pair> pairs = new ArrayList<>();
        for (int count = Draw.oneOf(random, 0, 1, 1, 1, 2, 3); count > 0; count--) {
            pairs.add(
                    !pairs.isEmpty() && random.chance(300)
                            ? pairs.getLast()
                            : new Pair(Draw.from(random, VOCABULARY), Draw.from(random, VALUES)));
        }
        return pairs;
    }

    private static List<Pair> pairs(RandomStream random, int maxPairs) {
        int count = random.chance(700) ? maxPairs : random.nextInt(maxPairs + 1);
        return Draw.shuffled(random, VOCABULARY.subList(0, Math.max(count, 15))).stream()
                .limit(count)
                .map(key -> new Pair(key, Draw.from(random, VALUES)))
                .toList();
    }
}
