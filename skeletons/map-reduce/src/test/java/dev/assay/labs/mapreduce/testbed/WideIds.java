package dev.assay.labs.mapreduce.testbed;

import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Task;
import java.util.List;

/** Renumbers a coordinator's attempts one to one: small ids become negative ones that agree in their lower 32 bits. */
record WideIds(Coordinator inner) implements Coordinator {
    @Override
    public Task next() {
        Task task = inner.next();
        if (task instanceof Task.MapTask map) {
            return new Task.MapTask(widened(map.id()), map.input(), map.partitions());
        }
        return task instanceof Task.ReduceTask reduce
                ? new Task.ReduceTask(widened(reduce.id()), reduce.files(), reduce.output())
                : task;
    }

    @Override
    public void finished(long id, List<String> files) {
        inner.finished(Long.rotateRight(id ^ Long.MIN_VALUE, Integer.SIZE), files);
    }

    private static long widened(long id) {
        return Long.rotateLeft(id, Integer.SIZE) ^ Long.MIN_VALUE;
    }
}
