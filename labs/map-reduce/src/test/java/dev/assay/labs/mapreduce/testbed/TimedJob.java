package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Returned;
import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.Job;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.simulator.Lease;
import dev.assay.simulator.service.Instance;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** A workload as one worker's job: its calls take their time, and are written down. */
final class TimedJob implements Job {
    private final Workload workload;
    private final Lease life;
    private final Time clock;
    private final Consumer<JobCall> calls;

    TimedJob(Workload workload, Instance machine, Consumer<JobCall> calls) {
        this.workload = workload;
        this.life = machine.lease();
        this.clock = machine.clock();
        this.calls = calls;
    }

    @Override
    public List<Pair> map(String key, String value) {
        spend("map", key, workload.mapMillis());
        return workload.map().apply(key, value);
    }

    @Override
    public String reduce(String key, List<String> values) {
        List<String> copy = Returned.list("The list of values for reduce", String.class, values);
        Situation.HOT_KEY.reachedIf(copy.size() > 2_000);
        spend("reduce", key, workload.reduceMillis());
        return workload.reduce().apply(key, copy);
    }

    private void spend(String function, String key, ToLongFunction<String> duration) {
        life.require();
        long millis = duration.applyAsLong(Objects.requireNonNull(key, "the key is null"));
        calls.accept(new JobCall(function, key, clock.now(), clock.now() + millis));
        if (millis > 0) {
            clock.sleep(millis);
        }
    }
}
