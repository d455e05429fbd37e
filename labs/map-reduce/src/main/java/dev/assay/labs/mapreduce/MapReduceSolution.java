package dev.assay.labs.mapreduce;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Time;
import java.util.List;

/**
 * Creates the objects that the tests call. Every method returns a new object, and must not call the coordinator, the files or
 * the job.
 */
@Entry("mapreduce.Solution")
public interface MapReduceSolution {
    /**
     * The coordinator of a job. The lists cannot be changed, and hold no name twice.
     *
     * @param inputs one map task for each; there may be none
     * @param outputs one reduce task for each, at least 1; partition number p, from 0, becomes {@code outputs.get(p)}
     * @param time its clock, which may begin at 0 or at any later time, and never goes back
     */
    Coordinator coordinator(List<String> inputs, List<String> outputs, Time time);

    /**
     * A worker. One that has crashed may be replaced by a new one, which remembers nothing.
     *
     * @param coordinator the connection to the coordinator, which may not be your implementation
     */
    Worker worker(Coordinator coordinator, SharedFiles files, Job job, Time time);
}
