package dev.assay.simulator.service;

import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks that a system is as good as new after its faults have passed. It runs a check without faults, takes each port
 * through 120 outages, rests for a minute, makes three unchecked requests for each port, and repeats the check. Finally,
 * one brief outage of each port must be survived about as quickly as the first.
 *
 * <p>Use a world with latency and without other faults. Nothing may crash or be created again, because that would erase
 * the state that this routine looks for. Its failures have the rule {@code recovery}.
 */
public final class Recovery {
    /** How long a request may take after an outage has ended. */
    static final long PATIENCE_MILLIS = 120_000;

    private static final int OUTAGES = 120;
    private static final int RECORDED_OUTAGES = 3;
    /** Every so many outages, one is long. */
    private static final int LONG_OUTAGE_PERIOD = 41;

    private static final int UNCHECKED_REQUESTS = 3;
    /**
     * Stuck state makes every try slow. A random pause makes most of them slow if it happened to be short at the first
     * outage. If it is uniform up to five times the slack, all 30 tries are slow with a probability below 1 in 50,000.
     */
    private static final int TRIES_OF_LAST_OUTAGE = 30;

    private static final long REST_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 200;
    private static final String HISTORY = "many outages and a minute without faults";
    private static final String AFTER_OUTAGE = "Two minutes after an outage of ";
    private static final String SURVIVAL = "the time from a failed call until a request was served, in ms";
    private static final String HINT = "Look for state that a failure changes and a success does not restore: a pause,"
            + " a counter, a flag, a batch size, a permit or a cached value.";

    /** How far a request has come. */
    public enum Progress {
        /** Its result is still to come. */
        RUNNING,
        /** It has ended with an error or a degraded result. Another request follows 200 ms later. */
        FAILED,
        /** It has its normal result. */
        SERVED;

        /** The progress of a request whose result is normal if it passes this test. */
        public static <R> Progress of(Request<R> request, Predicate<R> isNormal) {
            if (request.state() == Request.State.RUNNING) {
                return RUNNING;
            }
            return request.isAnswered() && isNormal.test(request.result()) ? SERVED : FAILED;
        }
    }

    /** New work that needs a port, such as a request, or an event for a background worker. */
    @FunctionalInterface
    public interface Work {
        /** Begins one piece of work without letting time pass, and returns a way to poll its progress. */
        Supplier<Progress> begin();
    }

    private record Port(String name, Predicate<PortCall> calls, List<Fault> faults, Work work) {}

    private final World world;
    private final List<Port> ports = new ArrayList<>();
    private final Map<Port, Long> firstSurvivalMillis = new HashMap<>();
    private long briefMillis = 100;
    private long shortMillis = 1_200;
    private long longMillis = 30_000;
    private long slackMillis = 1_000;

    /** A routine without ports. */
    public Recovery(World world) {
        this.world = world;
    }

    /** Adds the port with this name. Its outages take turns among {@link Outage#FAULTS}. */
    public Recovery port(String name, Work work) {
        return port(name, call -> call.port().equals(name), Outage.FAULTS, work);
    }

    /**
     * Adds some calls that fail together, such as those of one component to one port.
     *
     * @param name names them in messages, as fixed text
     * @param faults the outages take turns among these; the first and the last outage use the first
     */
    public Recovery port(String name, Predicate<PortCall> calls, List<Fault> faults, Work work) {
        ports.add(new Port(name, calls, List.copyOf(faults), work));
        return this;
    }

    /**
     * Sets the lengths of a port's outages, in virtual milliseconds from the first call that fails.
     *
     * @param briefMillis the first and the last; 100 by default
     * @param shortMillis most of the others; 1,200 by default
     * @param longMillis two of the others; 30,000 by default
     */
    public Recovery outages(long briefMillis, long shortMillis, long longMillis) {
        this.briefMillis = briefMillis;
        this.shortMillis = shortMillis;
        this.longMillis = longMillis;
        return this;
    }

    /** Surviving the last outage may take twice as long as surviving the first, plus this; 1,000 ms by default. */
    public Recovery slackMillis(long millis) {
        slackMillis = millis;
        return this;
    }

    /**
     * Runs the routine.
     *
     * @param check gives the system new work, and returns the same kinds of measure each time. Other tests charge for a
     *     limit that it misses before the faults, so the second run must then only be about as good as the first
     * @throws Violation if a measure has no result or has become too bad, or if a port is no longer used
     * @throws IllegalStateException if there is no port or no measure
     */
    public void run(Supplier<List<Measure>> check) {
        List<Measure> before = check.get();
        if (ports.isEmpty() || before.isEmpty()) {
            throw new IllegalStateException("a recovery test needs at least one port and one measure");
        }
        for (Measure measure : before) {
            if (measure.value().isEmpty()) {
                throw Violation.of(
                        "recovery", FixedText.of("Even without faults, there was no result for ", measure.what(), "."));
            }
        }
        List<Measure> firstOutages =
                ports.stream().map(port -> survive(port, 0, briefMillis, 0)).toList();
        goThroughOutages();
        long since = resumeRecording(OUTAGES + " outages of each port and a minute without faults have passed");
        List<Measure> after;
        try {
            after = check.get();
        } catch (Violation violation) {
            throw violation
                    .during("after " + HISTORY, "after " + HISTORY)
                    .withHint(HINT)
                    .since(since);
        }
        for (int i = 0; i < before.size(); i++) {
            long limit = before.get(i).nextLimit();
            if (!after.get(i).meets(limit)) {
                throw worse("normal service had not returned", before.get(i), after.get(i), limit)
                        .since(since);
            }
        }
        for (int i = 0; i < ports.size(); i++) {
            requireQuickSurvival(ports.get(i), firstOutages.get(i));
        }
    }

    private void goThroughOutages() {
        for (int outage = 1; outage < OUTAGES; outage++) {
            world.chronicle().isSkipping = outage >= RECORDED_OUTAGES;
            boolean isLong = outage % LONG_OUTAGE_PERIOD == 0;
            // The long outages get the first two faults, which are a refusal and a timeout by default.
            int turn = isLong ? outage / LONG_OUTAGE_PERIOD - 1 : outage;
            for (Port port : ports) {
                survive(port, turn, isLong ? longMillis : shortMillis, outage);
            }
        }
        world.runFor(REST_MILLIS);
        for (int request = 0; request < UNCHECKED_REQUESTS; request++) {
            for (Port port : ports) {
                if (await(port.work().begin(), () -> 0) == Progress.RUNNING) {
                    throw stuck(port, Progress.RUNNING, OUTAGES);
                }
                world.runFor(RETRY_MILLIS);
            }
        }
    }

    private void requireQuickSurvival(Port port, Measure first) {
        long limit = 2 * first.value().orElseThrow() + slackMillis;
        String problem = FixedText.of("a brief outage of ", port.name(), " did more harm than at first");
        for (int tries = 1; tries <= TRIES_OF_LAST_OUTAGE; tries++) {
            long since = resumeRecording("after " + OUTAGES + " outages, " + port.name() + " fails once more");
            world.chronicle().isSkipping = tries > 1 && tries < TRIES_OF_LAST_OUTAGE;
            Measure last = survive(port, 0, briefMillis, OUTAGES);
            if (last.meets(limit)) {
                world.chronicle().isSkipping = false;
                return;
            } else if (tries == TRIES_OF_LAST_OUTAGE) {
                throw worse(problem, first, last, limit).since(since);
            }
        }
    }

    private static Violation worse(String problem, Measure before, Measure after, long limit) {
        String statement = FixedText.of("After ", HISTORY, ", ", problem, ". The test measured ", before.what(), ".");
        String values = " Before the faults: %s. After them: %s. Required: at %s %s."
                .formatted(before.valueInWords(), after.valueInWords(), before.isCost() ? "most" : "least", limit);
        return Violation.of("recovery", statement, statement + values).withHint(HINT);
    }

    /** Makes requests until one is served after a call has failed. The outage waits for that call, so it always strikes. */
    private Measure survive(Port port, int turn, long millis, int earlierOutages) {
        long start = world.nowMillis();
        long[] began = {-1};
        Predicate<PortCall> isDuringOutage = _ -> {
            began[0] = began[0] < 0 ? world.nowMillis() : began[0];
            return world.nowMillis() < began[0] + millis;
        };
        Fault fault = port.faults().get(turn % port.faults().size());
        world.outages().begin(port.calls().and(isDuringOutage), fault, Integer.MAX_VALUE);
        LongSupplier deadline = () -> Math.max(start, began[0]) + millis + PATIENCE_MILLIS;
        Supplier<Progress> progress = port.work().begin();
        while (await(progress, deadline) != Progress.SERVED || began[0] < 0) {
            if (world.nowMillis() >= deadline.getAsLong()) {
                throw stuck(port, progress.get(), earlierOutages);
            }
            world.runFor(RETRY_MILLIS);
            progress = port.work().begin();
        }
        long survivalMillis = world.nowMillis() - began[0];
        firstSurvivalMillis.putIfAbsent(port, survivalMillis);
        world.runFor(Math.max(0, millis - survivalMillis) + RETRY_MILLIS);
        world.outages().end();
        return Measure.atMost(SURVIVAL, survivalMillis, Long.MAX_VALUE);
    }

    /** Waits for two minutes, or until the deadline if that is later. */
    private Progress await(Supplier<Progress> progress, LongSupplier deadlineMillis) {
        long start = world.nowMillis();
        while (progress.get() == Progress.RUNNING
                && world.nowMillis() < Math.max(start + PATIENCE_MILLIS, deadlineMillis.getAsLong())) {
            world.runFor(Math.max(5, (world.nowMillis() - start) / 8));
        }
        return progress.get();
    }

    /** Records a little more of the run, so that the replay shows what the system does instead of serving. */
    private Violation stuck(Port port, Progress last, int earlierOutages) {
        world.outages().end();
        long since = resumeRecording("no call has failed for two minutes");
        if (last != Progress.RUNNING) {
            port.work().begin();
        }
        world.runFor(2_000);
        String statement = switch (last) {
            case RUNNING ->
                FixedText.of(AFTER_OUTAGE, port.name(), ", the work that the test had started was unfinished.");
            case FAILED ->
                FixedText.of(AFTER_OUTAGE, port.name(), ", new work still had an error or a degraded result.");
            case SERVED -> FixedText.of("For two minutes without faults, new work did not use ", port.name(), ".");
        };
        String details = earlierOutages == 0
                ? statement
                : "%s At the first outage, work was served %d ms after the failed call. After %d outages of each port, it was not served within %d ms."
                        .formatted(statement, firstSurvivalMillis.get(port), earlierOutages, PATIENCE_MILLIS);
        return Violation.of("recovery", statement, details).withHint(HINT).since(since);
    }

    private long resumeRecording(String mention) {
        world.chronicle().isSkipping = false;
        world.mention(() -> mention);
        return world.nowMillis();
    }
}
