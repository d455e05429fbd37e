package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;

/** Watches how often a process asks while it cannot go on. */
public final class RetryPace {
    private static final long WAIT_MILLIS = 20_000;
    /** More than a whole change may take, so a try is free to read the store as often as it has use for. */
    private static final int MAX_CALLS_WITHOUT_PAUSE = 50;
    /** A call of 2 ms, and the shortest pause. */
    private static final long SHORTEST_GAP_MILLIS = 12;

    private static final long TOLERATED_GAP_MILLIS = 2 + PauseRule.TOLERATED_MIN_PAUSE_MILLIS;
    /** A time-out of 300 ms, the longest pause, and some room. */
    private static final long LONGEST_GAP_MILLIS = 1_400;

    private final World world;
    private int callsWithoutPause;
    private long lastMillis;

    private RetryPace(World world) {
        this.world = world;
        lastMillis = world.nowMillis();
    }

    /** Lets 20 s pass with this network, in which only one request makes calls, and then repairs the network. */
    public static void watch(ShardedSystem system, Faults network, Request<?> waiting) {
        RetryPace pace = new RetryPace(system.world());
        system.setNetwork(call -> {
            pace.count(call);
            return network.at(call);
        });
        system.world().runFor(WAIT_MILLIS);
        Require.that("ends", !waiting.isAnswered(), "A controller or a clerk returned before the group had answered.");
        pace.requireShortGap();
        system.setNetwork(Faults.none());
    }

    /** Lets time pass until the outages are over or the request has ended. No other request may make calls. */
    static void watchOutage(ShardedSystem system, Request<?> waiting) {
        World world = system.world();
        RetryPace pace = new RetryPace(world);
        system.setNetwork(call -> {
            pace.count(call);
            return Faults.NONE;
        });
        world.runUntilPure(waiting::isAnswered, world.outages().remainingMillis());
        if (!waiting.isAnswered()) {
            world.runFor(world.outages().remainingMillis());
            pace.requireShortGap();
        }
        system.setNetwork(Faults.none());
        world.outages().end();
    }

    private void count(PortCall call) {
        requireShortGap();
        boolean isEarly = Conventions.fallsBelow(world.nowMillis() - lastMillis, SHORTEST_GAP_MILLIS, TOLERATED_GAP_MILLIS);
        callsWithoutPause = isEarly ? callsWithoutPause + 1 : 1;
        lastMillis = world.nowMillis();
        if (callsWithoutPause > MAX_CALLS_WITHOUT_PAUSE) {
            throw Violation.of(
                    "pause",
                    "While it waited for a group, a controller or a clerk made many calls in a row without a pause"
                            + " of 10 ms.",
                    "While it waited for a group, " + call.instance() + " made " + callsWithoutPause
                            + " calls in a row without a pause of 10 ms.");
        }
    }

    private void requireShortGap() {
        long gap = world.nowMillis() - lastMillis;
        if (PauseRule.isTooLong(gap, LONGEST_GAP_MILLIS)) {
            throw Violation.of(
                    "pause",
                    "While it waited for a group, a controller or a clerk paused for more than 1,000 ms.",
                    "There was no new attempt for " + gap + " ms. A pause may last at most 1,000 ms.");
        }
    }
}
