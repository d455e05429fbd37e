package mapreduce;

import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Job;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.SharedFiles;
import dev.assay.labs.mapreduce.Worker;
import java.util.List;

/** Creates your classes for the tests. This file is finished. You do not need to change it. */
public final class Solution implements MapReduceSolution {
    @Override
    public Coordinator coordinator(List<String> inputs, List<String> outputs, Time time) {
        return new JobCoordinator(inputs, outputs, time);
    }

    @Override
    public Worker worker(Coordinator coordinator, SharedFiles files, Job job, Time time) {
        return new TaskWorker(coordinator, files, job, time);
    }
}
