package dev.assay.labs.mapreduce.testbed;

import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.Task;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** Renumbers a coordinator's attempts one to one, because a worker must accept any ids. */
record RenumberedIds(Coordinator inner, LongUnaryOperator toOuter, LongUnaryOperator toInner) implements Coordinator {
    /** Small ids become negative ones that agree in their lower 32 bits. */
    static Coordinator wide(Coordinator inner) {
        return new RenumberedIds(
                inner,
                id -> Long.rotateLeft(id, Integer.SIZE) ^ Long.MIN_VALUE,
                id -> Long.rotateRight(id ^ Long.MIN_VALUE, Integer.SIZE));
    }

    /** The ids 0, 1, 2, 3, 4 become 0, -1, 1, -2, 2. */
    static Coordinator zigzag(Coordinator inner) {
        return new RenumberedIds(inner, id -> (id >>> 1) ^ -(id & 1), id -> (id << 1) ^ (id >> 63));
    }

    @Override
    public Task next() {
        Task task = inner.next();
        if (task instanceof Task.MapTask map) {
            return new Task.MapTask(toOuter.applyAsLong(map.id()), map.input(), map.partitions());
        }
        return task instanceof Task.ReduceTask reduce
                ? new Task.ReduceTask(toOuter.applyAsLong(reduce.id()), reduce.files(), reduce.output())
                : task;
    }

    @Override
    public void finished(long id, List<String> files) {
        inner.finished(toInner.applyAsLong(id), files);
    }
}
