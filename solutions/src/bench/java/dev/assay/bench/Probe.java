package dev.assay.bench;

import dev.assay.bench.Arguments.Known;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** An operation as student code does it, metered: how long it takes, and what is paid for that. */
final class Probe {
    private static final long STEPS = 50_000_000;
    private static final long BYTES = 200L << 20;
    private static final int MOST_TIMES = 1 << 22;
    /** Whoever has used up a budget has walked the stack, too, which takes about that long. */
    private static final long TRIP_NANOS = 1_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Operation operation;
    private final MethodHandle run;
    private final MethodHandle runCatching;
    private final List<Field> inputs = new ArrayList<>();
    private final Field output;

    /** What something has cost. */
    record Cost(double nanosPerStep, double nanosPerCall, double stepsPerCall, String arguments) {
        static final Cost NOTHING = new Cost(0, 0, 0, "");
    }

    Probe(Operation operation, Class<?> type) throws ReflectiveOperationException {
        this.operation = operation;
        MethodType loop = MethodType.methodType(void.class, int.class);
        run = MethodHandles.lookup().findStatic(type, "run", loop);
        runCatching = MethodHandles.lookup().findStatic(type, "runCatching", loop);
        for (int i = 0; i < operation.inputs().size(); i++) {
            inputs.add(type.getField("input" + i));
        }
        output = operation.hasOutput() ? type.getField("output") : null;
    }

    Operation operation() {
        return operation;
    }

    /** Arguments that fit, or null if there are none. */
    List<Known> draw(Arguments arguments, Random random) {
        List<Known> drawn = new ArrayList<>();
        for (Field input : inputs) {
            Known one = arguments.any(input.getType(), random);
            if (one == null) {
                return null;
            }
            drawn.add(one);
        }
        return drawn;
    }

    /** Does it with these arguments, and gives what comes out; null for nothing. */
    Object result(List<Known> arguments) throws Throwable {
        set(arguments);
        run.invokeExact(1);
        return output == null ? null : output.get(null);
    }

    /** The receiver after it has been done to it many times. */
    Object grown(List<Known> arguments, int times) throws Throwable {
        set(arguments);
        run.invokeExact(times);
        return inputs.getFirst().get(null);
    }

    private void set(List<Known> arguments) throws Throwable {
        for (int i = 0; i < arguments.size(); i++) {
            inputs.get(i).set(null, arguments.get(i).recipe().make());
        }
    }

    /**
     * Compares the steps that it is charged with the time that it takes without metering. The unmetered calls follow the
     * metered ones, so they only run if they are known to end.
     *
     * @return {@link Cost#NOTHING} if it fails with these arguments
     */
    Cost measureAgainst(Probe plain, List<Known> arguments, long leastNanos) {
        try {
            Fuel.refill(STEPS, BYTES);
            set(arguments);
            plain.set(arguments.stream().map(Known::unmetered).toList());
            for (int times = 1, round = 0; ; times *= ++round > 1 ? 4 : 1) { // the first round compiles
                Fuel.refill(STEPS, BYTES);
                run.invokeExact(times);
                double steps = Fuel.spent();
                long start = System.nanoTime();
                plain.run.invokeExact(times);
                long nanos = System.nanoTime() - start;
                if (round > 0 && (nanos >= leastNanos || steps > STEPS / 8.0 || Fuel.allocated() > BYTES / 8)) {
                    return new Cost(nanos / steps, (double) nanos / times, steps / times,
                            String.join(", ", arguments.stream().map(Known::name).toList()));
                }
            }
        } catch (Throwable unsuitable) {
            return Cost.NOTHING;
        }
    }

    /** @param leastNanos how long to measure at least */
    Cost measure(List<Known> arguments, long leastNanos) {
        Fuel.refill(STEPS, BYTES);
        try {
            set(arguments);
        } catch (Throwable cannotBeMade) {
            return Cost.NOTHING;
        }
        MethodHandle how = run;
        try {
            Fuel.refill(STEPS, BYTES);
            run.invokeExact(1);
        } catch (Exhausted spent) {
            // then it is measured so
        } catch (Throwable thrown) {
            how = runCatching;
        }
        for (int times = 1; ; times *= 2) {
            Fuel.refill(STEPS, BYTES);
            boolean isSpent = false;
            long start = THREADS.getCurrentThreadCpuTime();
            try {
                how.invokeExact(times);
            } catch (Throwable spent) {
                isSpent = true;
            }
            long nanos = THREADS.getCurrentThreadCpuTime() - start;
            if (isSpent || nanos >= leastNanos || times == MOST_TIMES) {
                double steps = Math.max(1, Fuel.spent());
                return isSpent && nanos < TRIP_NANOS
                        ? Cost.NOTHING
                        : new Cost(nanos / steps, (double) nanos / times, steps / times, String.join(", ", arguments
                                .stream().map(Known::name).toList()));
            }
        }
    }
}
