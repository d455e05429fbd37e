package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Conventions;
import dev.assay.simulator.service.World;
import java.util.function.BooleanSupplier;

/** The conventions for pauses and polls, and how far graded tests let a client exceed them. */
public final class Pacing {
    static final long MAX_PAUSE_MILLIS = 1_000;
    private static final long TOLERATED_EXCESS_MILLIS = 1_500;
    private static final long TOLERATED_RATE_FACTOR = 3;

    private Pacing() {}

    static boolean isLongPause(long millis) {
        return isLate(millis, MAX_PAUSE_MILLIS);
    }

    /** Whether a wait that includes one pause exceeded its limit. */
    public static boolean isLate(long millis, long limitMillis) {
        return Conventions.exceeds(millis, limitMillis, limitMillis + TOLERATED_EXCESS_MILLIS);
    }

    /** Whether a waiting client called the store too often. */
    public static boolean pollsTooOften(long calls, long maxCalls) {
        return Conventions.exceeds(calls, maxCalls, TOLERATED_RATE_FACTOR * maxCalls);
    }

    /** Waits for something that may follow one pause, and returns whether it happened in time. */
    public static boolean awaitAfterPause(World world, BooleanSupplier condition, long limitMillis) {
        return await(world, condition, limitMillis, TOLERATED_EXCESS_MILLIS);
    }

    /** Waits for operations that may include many pauses. */
    static void awaitEnd(World world, BooleanSupplier haveEnded, long limitMillis) {
        await(world, haveEnded, limitMillis, 10_000 + limitMillis / 2);
    }

    private static boolean await(World world, BooleanSupplier condition, long limitMillis, long graceMillis) {
        long toleratedEndMillis = world.nowMillis() + limitMillis + graceMillis;
        return world.runUntilPure(condition, limitMillis)
                || (!Conventions.areEnforced()
                        && world.runUntilPure(condition, toleratedEndMillis - world.nowMillis()));
    }
}
