package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.service.World;

/** Two clients and one lock, in the situations in which the rules about waiting can be observed. */
public final class LockScenarios {
    private static final long MAX_CALLS_PER_SECOND = 60;
    private static final long HEAD_START_MILLIS = 500;
    /** One second, and time for the calls themselves. */
    private static final long MAX_TAKE_MILLIS = 1_100;

    private LockScenarios() {}

    /**
     * One client holds the lock while another waits. The waiting client must not poll too often, and must take the lock
     * soon after its release.
     *
     * @param system without faults, and with a latency of at most 2 ms
     * @param heldMillis how long the first client holds the lock, at least 1,000
     */
    public static void longWait(KeyValueSystem system, KeyValueSolution solution, long heldMillis) {
        World world = system.world();
        LockHolder holder = new LockHolder("door");
        KeyValueSystem.Client first = system.client("a");
        Lock firstLock = first.lock(solution, "door");
        first.begin("holds the lock for a long time", client -> holder.hold(firstLock, client, heldMillis));
        world.runFor(HEAD_START_MILLIS);
        KeyValueSystem.Client second = system.client("b");
        Lock secondLock = second.lock(solution, "door");
        second.begin("waits for the lock", client -> holder.take(secondLock, client));
        boolean isTaken = Pacing.awaitAfterPause(
                world, second.machine()::isIdle, heldMillis - HEAD_START_MILLIS + MAX_TAKE_MILLIS);
        Require.that(
                "patience",
                isTaken,
                "A waiting client did not have the lock a second after it was released.",
                "acquire must take a free lock within a second. Client a released the lock after " + heldMillis
                        + " ms, and a second later b was still waiting.");
        long waitedMillis = world.nowMillis() - HEAD_START_MILLIS;
        int calls = second.machine().calls();
        Require.that(
                "patience",
                !Pacing.pollsTooOften(calls, MAX_CALLS_PER_SECOND * (waitedMillis / 1_000 + 1)),
                "A client that waited for a lock called the store more than 60 times a second.",
                "acquire may call the store 60 times a second, but client b called it " + calls + " times in "
                        + waitedMillis + " ms.");
        system.await(MAX_TAKE_MILLIS);
    }

    /**
     * One client releases the lock, and another takes it and keeps it. The release must return all the same.
     *
     * @param deadlineMillis when both must be done
     */
    public static void handOver(KeyValueSystem system, KeyValueSolution solution, long deadlineMillis) {
        handOver(system, solution, StartingState.FRESH, deadlineMillis);
    }

    /** The same, after the client that releases the lock has reached a starting state. */
    public static void handOver(
            KeyValueSystem system, KeyValueSolution solution, StartingState start, long deadlineMillis) {
        LockHolder holder = new LockHolder("door");
        KeyValueSystem.Client second = system.client("b");
        Lock secondLock = second.lock(solution, "door");
        KeyValueSystem.Client first = system.client("a");
        Lock firstLock = first.lock(solution, "door");
        first.prepareLock(start, firstLock);
        first.begin("takes the lock and gives it back", client -> {
            holder.take(firstLock, client);
            second.begin("takes the lock and keeps it", next -> holder.take(secondLock, next));
            client.machine().time().sleep(50);
            holder.release(firstLock, client);
        });
        system.await(deadlineMillis);
    }
}
