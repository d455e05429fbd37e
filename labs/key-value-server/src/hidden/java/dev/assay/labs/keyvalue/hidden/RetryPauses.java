package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.Expect;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.Map;

/** A world whose server refuses the first calls at once, and which judges how long one client waits between them. */
final class RetryPauses {
    /** Enough for a pause that doubles from 10 ms to pass the upper bound. */
    private static final int REFUSALS = 12;
    private static final long LEAST_MILLIS = 10;
    private static final long MOST_MILLIS = 1_000;

    private final World world;
    private final Map<String, Long> refusedAtMillis = new HashMap<>();
    private long shortestMillis = LEAST_MILLIS;
    private long longestMillis;

    RetryPauses(World.Setup setup) {
        world = new World(setup.withLatency(Latency.NONE).withFaults(this::at));
    }

    World world() {
        return world;
    }

    private Fault at(PortCall call) {
        Long before = refusedAtMillis.remove(call.operation());
        if (before != null) {
            shortestMillis = Math.min(shortestMillis, world.nowMillis() - before);
            longestMillis = Math.max(longestMillis, world.nowMillis() - before);
        }
        if (call.index() >= REFUSALS) {
            return Faults.NONE;
        }
        refusedAtMillis.put(call.operation(), world.nowMillis());
        return new Fault.Refused();
    }

    /** Lets the client try until it is served. */
    void requireWithinBounds() {
        world.runFor(2 * REFUSALS * MOST_MILLIS);
        Expect.that("tries", shortestMillis >= LEAST_MILLIS,
                "The server is not there, and the client asks again too soon, after " + shortestMillis + " ms.");
        Expect.that("tries", longestMillis <= MOST_MILLIS,
                "The server is not there, and the client asks again too late, after " + longestMillis + " ms.");
    }
}
