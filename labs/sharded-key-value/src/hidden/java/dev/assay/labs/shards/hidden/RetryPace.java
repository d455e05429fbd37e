package dev.assay.labs.shards.hidden;

import dev.assay.exam.Expect;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.Map;

/** Watches how often a process asks while it cannot go on. */
final class RetryPace {
    private static final long WAIT_MILLIS = 20_000;
    /** One try in 10 ms, and the calls that came before the wait. */
    private static final int MOST_CALLS_OF_A_SERVICE = 2_050;
    /** A time-out of 300 ms, the longest pause, and some room. */
    private static final long LONGEST_GAP_MILLIS = 1_400;

    private final World world;
    private final Map<String, Integer> calls = new HashMap<>();
    private long lastMillis;

    private RetryPace(World world) {
        this.world = world;
        lastMillis = world.nowMillis();
    }

    /** Lets a long time pass with this network, in which one request alone makes calls, and then mends the network. */
    static void watch(ShardedSystem system, Faults network, Request<?> waiting) {
        RetryPace pace = new RetryPace(system.world());
        system.setNetwork(call -> {
            pace.count(call);
            return network.at(call);
        });
        system.world().runFor(WAIT_MILLIS);
        Expect.that("ends", !waiting.isAnswered(), "A controller or a clerk gives up instead of asking again.");
        pace.requireShortGap();
        system.setNetwork(Faults.none());
    }

    private void count(PortCall call) {
        requireShortGap();
        lastMillis = world.nowMillis();
        if (calls.merge(call.port(), 1, Integer::sum) > MOST_CALLS_OF_A_SERVICE) {
            throw new Violation("pause", "While it waits, " + call.instance() + " calls " + call.port()
                    + " more often than pauses of 10 ms allow.");
        }
    }

    private void requireShortGap() {
        long gap = world.nowMillis() - lastMillis;
        if (gap > LONGEST_GAP_MILLIS) {
            throw new Violation("pause", "For " + gap + " ms there is no new try; a pause lasts at most 1,000 ms.");
        }
    }
}
