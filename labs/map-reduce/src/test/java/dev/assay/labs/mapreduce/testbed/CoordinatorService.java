package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.Time;
import dev.assay.labs.mapreduce.Coordinator;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Task;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A solution's coordinator behind the network, with a monitor that sees each call when it takes effect. */
final class CoordinatorService implements Coordinator {
    private static final long TIMEOUT_MILLIS = 200;
    /** The sleep within one call that a graded test ignores. */
    private static final long TOLERATED_SLEEP_MILLIS = 100;

    private final World world;
    private final RunLimits limits;
    private final Service service = new Service(MapReduceSystem.COORDINATOR);
    private final String studentPackage;
    private final CoordinatorMonitor monitor;
    private Coordinator coordinator;
    private int requestsBeforeLull = Integer.MAX_VALUE;
    private long lullEndMillis;
    private long sleptMillis;

    CoordinatorService(World world, RunLimits limits, MapReduceSolution solution, List<String> inputs,
            List<String> outputs, long skewMillis) {
        this.world = world;
        this.limits = limits;
        this.studentPackage = solution.getClass().getPackageName();
        this.monitor = new CoordinatorMonitor(world, limits, inputs, outputs);
        Coordinator own = solution.coordinator(inputs, outputs, clockWithoutSleep(skewMillis));
        this.coordinator = own;
        world.show("memory of the coordinator", () -> own);
    }

    CoordinatorMonitor monitor() {
        return monitor;
    }

    void renumber(UnaryOperator<Coordinator> numbering) {
        coordinator = numbering.apply(coordinator);
    }

    void lull(int afterRequests, long endMillis) {
        requestsBeforeLull = afterRequests;
        lullEndMillis = endMillis;
    }

    @Override
    public Task next() {
        return call("next", () -> {
            if (requestsBeforeLull-- <= 0 && world.nowMillis() < lullEndMillis) {
                return new Task.Wait();
            }
            Task answer = blamed("next()", () -> coordinator.next());
            monitor.answered(answer);
            return answer;
        });
    }

    @Override
    public void finished(long id, List<String> files) {
        call("finished " + id + " " + files, () -> {
            monitor.reported(id, files);
            return blamed("finished()", () -> {
                coordinator.finished(id, files);
                return null;
            });
        });
    }

    private <R> R call(String operation, Supplier<R> effect) {
        limits.countCall();
        return world.call(service, operation, TIMEOUT_MILLIS, effect);
    }

    /** What a coordinator throws must not pass for trouble with the network, nor get lost with a late call. */
    private <R> R blamed(String name, Supplier<R> method) {
        sleptMillis = 0;
        try {
            return method.get();
        } catch (RuntimeException thrown) {
            throw limits.broken("API", FixedText.of("The coordinator threw ", Blame.kind(thrown), " on a legal call."),
                    "The coordinator's " + name + " threw " + Blame.describe(thrown, studentPackage) + ".");
        }
    }

    private Time clockWithoutSleep(long skewMillis) {
        Instance machine = world.instance(MapReduceSystem.COORDINATOR, skewMillis);
        Time clock = machine.clock();
        return new Time() {
            @Override
            public long now() {
                return clock.now();
            }

            @Override
            public void sleep(long millis) {
                machine.lease().require();
                sleptMillis += Math.clamp(millis, 1, Integer.MAX_VALUE);
                if (Conventions.exceeds(sleptMillis, 0, TOLERATED_SLEEP_MILLIS)) {
                    throw limits.broken("sleep",
                            "The coordinator called Time.sleep. It must answer at once, with Wait if no task is due.");
                }
            }
        };
    }
}
