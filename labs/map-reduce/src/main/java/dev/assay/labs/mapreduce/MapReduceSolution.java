package dev.assay.labs.mapreduce;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Time;
import java.util.List;

/** How the tests reach a solution. Every method gives a new object, and calls neither coordinator, files nor job. */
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
     * A worker. One that has died may be replaced by a new one, which remembers nothing.
     *
     * @param coordinator the way to the coordinator; perhaps not to yours
     */
    Worker worker(Coordinator coordinator, SharedFiles files, Job job, Time time);
}
