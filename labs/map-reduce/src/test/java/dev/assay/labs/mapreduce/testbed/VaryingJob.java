package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.mapreduce.Pair;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A job of one input line whose map gives all keys the same value, and a different one on every call. */
public final class VaryingJob {
    private final int keys;
    private final Set<String> answers = new HashSet<>();
    private final Map<String, String> reducedFrom = new HashMap<>();

    /** A job whose map gives so many keys, at least 1. Use it for one run only. */
    public VaryingJob(int keys) {
        this.keys = keys;
    }

    /** The job with so many partitions. */
    public Workload workload(int partitions) {
        return Workload.wordCount(partitions, Workload.words(keys))
                .withFunctions(this::map, (_, values) -> Workload.joined(values));
    }

    /** Like {@link #workload}, but reduce also gives a different result on every call. */
    public Workload workloadWithVaryingReduce(int partitions) {
        return workload(partitions).withFunctions(this::map, (_, values) -> {
            String result = Workload.joined(values) + ", reduce " + reducedFrom.size();
            reducedFrom.put(result, Workload.joined(values));
            return result;
        });
    }

    private List<Pair> map(String key, String line) {
        String answer = "call " + answers.size();
        answers.add(answer);
        return Workload.eachWord(line, answer);
    }

    /** Lets the job end; its outputs must then come from a single call of map. */
    public void awaitResult(MapReduceSystem system) {
        Collection<String> values = system.awaitOutputs().values();
        Require.that(
                "result",
                values.size() == keys,
                "The outputs do not hold exactly the keys that map produced.",
                "The outputs hold " + values.size() + " keys, but Job.map produced " + keys + ".");
        Set<String> different = new TreeSet<>();
        values.forEach(value -> different.add(reducedFrom.getOrDefault(value, value)));
        Require.that(
                "mixed",
                different.size() == 1 && answers.containsAll(different),
                "The outputs do not come from a single attempt of a map whose results vary from call to call.",
                "All values in the outputs must come from one call of Job.map, but they come from " + different + ".");
    }
}
