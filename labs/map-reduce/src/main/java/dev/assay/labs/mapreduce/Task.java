package dev.assay.labs.mapreduce;

import java.util.List;

/**
 * What the coordinator tells a worker to do. Each time a map or a reduce is handed out, a new <em>attempt</em> starts.
 * Every attempt has an id that no other attempt of the job has, of the same task or of another.
 */
public sealed interface Task {
    /**
     * Apply {@link Job#map} to an input, and write its results into one file for each partition, empty ones included.
     *
     * <p>A key belongs to the same partition in every attempt and on every worker. Partitions are of similar size. Any
     * hash of the whole key will do, because all workers of a job run the same implementation.
     *
     * <p>Limits: of 400 keys that differ only in a running number, each of 10 partitions gets 10 to 120.
     *
     * @param id of this attempt; any number
     * @param input the file to read; it may be empty
     * @param partitions as many as the job has outputs, at least 1
     */
    record MapTask(long id, String input, int partitions) implements Task {}

    /**
     * Apply {@link Job#reduce} to one partition, and write its output: one pair for each key, in the order of
     * {@link String#compareTo}. A partition without keys has an empty output.
     *
     * <p>An output is complete from the moment at which it exists. If another attempt has already created it, that
     * output stays, and this attempt is reported like any other.
     *
     * @param id of this attempt; any number
     * @param files this partition's file of each map task, in any order; none if the job has no inputs
     * @param output the file to create
     */
    record ReduceTask(long id, List<String> files, String output) implements Task {
        /** Copies the list into one that cannot be changed. */
        public ReduceTask {
            files = List.copyOf(files);
        }
    }

    /** There is nothing to do at the moment: sleep, and ask again. */
    record Wait() implements Task {}

    /** The job is done: return from {@link Worker#run}. */
    record Exit() implements Task {}
}
