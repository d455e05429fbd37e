package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockHolder;
import dev.assay.labs.keyvalue.testbed.Pacing;
import dev.assay.labs.keyvalue.testbed.Situation;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Three long-lived clients of one lock. The calls of {@code a} are disturbed, and its rivals exploit that. */
final class LockRace {
    /** Far longer than any of these scenarios takes with the longest permitted sleeps. */
    private static final long DEADLINE_MILLIS = 600_000;
    /** One second, and time for the calls themselves. */
    private static final long MAX_TAKE_MILLIS = 1_100;

    private static final long MAX_CALLS_PER_SECOND = 60;
    /** Calls that a clerk may add after a fault, which do not count against the lock. */
    private static final long CLERK_CALLS = 10;

    /**
     * A fault at the first write of an acquire or a release.
     *
     * @param rivalHoldsMillis for how long a rival then holds the lock, once for each element
     */
    record Interference(Fault fault, List<Integer> rivalHoldsMillis) {}

    private record User(KeyValueSystem.Client client, Lock lock) {}

    private final World world;
    private final KeyValueSystem system;
    private final LockHolder holder = new LockHolder("door");
    private final User a;
    private final User b;
    private final User c;
    private Faults faults = Faults.none();
    private boolean isReleasing;
    private int races;
    private int plannedRaces;
    private long releasedMillis;

    LockRace(KeyValueSolution solution, Schedule schedule, StartingState start) {
        world = new World(KeyValueSystem.setup(solution, schedule)
                .withLatency(Latency.millis(1, 2))
                .withFaults(call -> call.instance().equals("a") ? faults.at(call) : Faults.NONE));
        system = new KeyValueSystem(world, schedule, solution, solution);
        a = user(solution, "a");
        b = user(solution, "b");
        c = user(solution, "c");
        a.client().prepareLock(start, a.lock());
    }

    private User user(KeyValueSolution solution, String name) {
        KeyValueSystem.Client client = system.client(name);
        return new User(client, client.lock(solution, "door"));
    }

    /** Client a loses a race through this fault, and waits for the winner. The reply to its next write is lost. */
    void waitAfterLostRace(Fault fault) {
        AtomicInteger writes = new AtomicInteger();
        faults = call -> {
            if (!isWrite(call) || writes.incrementAndGet() > 1) {
                return isWrite(call) && b.client().machine().isIdle() && writes.get() <= 3
                        ? new Fault.LostReply()
                        : Faults.NONE;
            }
            compete(b, List.of(8_000));
            return fault;
        };
        a.client().begin("competes for the lock", client -> holder.hold(a.lock(), client, 1));
        system.await(DEADLINE_MILLIS);
    }

    /** Client a uses the lock twice under this interference. Afterwards the lock must be free. */
    void contest(Interference atAcquire, Interference atRelease) {
        a.client().begin("uses the lock twice", client -> {
            for (int round = 0; round < 2; round++) {
                interfere(atAcquire, b, Situation.CONTESTED_ACQUIRE);
                takeAtLimitedRate();
                client.machine().time().sleep(60);
                interfere(atRelease, c, Situation.CONTESTED_RELEASE);
                isReleasing = true;
                holder.release(a.lock(), client);
                isReleasing = false;
            }
        });
        system.await(DEADLINE_MILLIS);
        faults = Faults.none();
        compete(b, List.of(0));
        system.await(DEADLINE_MILLIS);
    }

    private void interfere(Interference interference, User rival, Situation situation) {
        faults = call -> {
            if (!isWrite(call)) {
                return Faults.NONE;
            }
            faults = Faults.none();
            if (!interference.rivalHoldsMillis().isEmpty()
                    && rival.client().machine().isIdle()) {
                situation.reached(interference.fault().outcome());
                compete(rival, interference.rivalHoldsMillis());
            }
            return interference.fault();
        };
    }

    private void compete(User rival, List<Integer> holdsMillis) {
        rival.client().begin("competes for the lock", client -> {
            client.machine().time().sleep(3); // lets a write of client a arrive first
            for (int millis : holdsMillis) {
                holder.take(rival.lock(), client);
                do {
                    client.machine().time().sleep(millis);
                } while (millis > 0 && isReleasing); // a release must not wait for the next holder
                release(rival);
            }
        });
    }

    /** A rival uses the lock before each of so many writes of client a, which must then take it promptly. */
    void loseRaces(int count) {
        plannedRaces = count;
        faults = call -> {
            // A long pause is tolerated only if it has a cap, which further races reveal.
            boolean isSlow = races == count && world.nowMillis() - releasedMillis > MAX_TAKE_MILLIS;
            if (isSlow && !Conventions.areEnforced()) {
                plannedRaces = 2 * count;
            }
            if (!isWrite(call) || races == plannedRaces || !b.client().machine().isIdle()) {
                return Faults.NONE;
            }
            races++;
            Situation.MANY_LOST_RACES.reachedIf(races > 100);
            compete(b, List.of(0));
            // A lost write ends in MAYBE. The last race has none, because a timeout would delay the client.
            return (plannedRaces - races) % 3 == 2 ? new Fault.LostRequest() : new Fault.Pause(40);
        };
        a.client().begin("competes for the lock", client -> {
            holder.take(a.lock(), client);
            faults = Faults.none();
            // A rival that is still waiting may have delayed this client, for example in a queue.
            if (b.client().machine().isIdle()) {
                requirePromptTake();
            }
            compete(c, List.of(0));
            client.machine().time().sleep(200);
            release(a);
        });
        system.await(DEADLINE_MILLIS);
    }

    /** Client a takes and releases the lock so many times, without rivals or faults. */
    void useAlone(int times) {
        a.client().begin("uses the lock many times", client -> {
            for (int done = 0; done < times; done++) {
                holder.hold(a.lock(), client, 1);
            }
        });
        system.await(DEADLINE_MILLIS + times * MAX_TAKE_MILLIS);
    }

    /**
     * Client a polls so many times, is paused, and polls as often again. The holder releases the lock right after a poll.
     * No gap between two polls may be so long that the client would have missed a release.
     */
    void waitForHolder(int polls, long pauseMillis) {
        b.client().begin("takes the lock", client -> holder.take(b.lock(), client));
        system.await(DEADLINE_MILLIS);
        a.client().begin("waits for the lock", _ -> {
            takeAtLimitedRate();
            requirePromptTake();
            release(a);
        });
        awaitPolls(polls, Faults.NONE);
        awaitPolls(1, new Fault.Pause(pauseMillis));
        world.runFor(pauseMillis);
        awaitPolls(polls, Faults.NONE);
        Situation.OLD_HOLDER.reachedIf(pauseMillis >= LockStress.DAY_MILLIS);
        world.runFor(2);
        b.client().begin("releases the lock", _ -> release(b));
        system.await(DEADLINE_MILLIS);
    }

    private void awaitPolls(int count, Fault fault) {
        AtomicInteger polls = new AtomicInteger();
        faults = _ -> polls.getAndIncrement() == 0 ? fault : Faults.NONE;
        while (polls.get() < count && !a.client().machine().isIdle()) {
            int before = polls.get();
            Pacing.awaitAfterPause(world, () -> polls.get() > before, MAX_TAKE_MILLIS);
            Require.that(
                    "patience",
                    polls.get() > before || a.client().machine().isIdle(),
                    "A waiting client did not look at the lock for more than a second.",
                    "acquire must take a free lock within a second, but after "
                            + a.client().machine().calls() + " calls, client a did not call the store for "
                            + MAX_TAKE_MILLIS + " ms.");
        }
    }

    private void release(User user) {
        releasedMillis = world.nowMillis();
        holder.release(user.lock(), user.client());
        releasedMillis = world.nowMillis();
    }

    private void takeAtLimitedRate() {
        long beganMillis = world.nowMillis();
        int callsBefore = a.client().machine().calls();
        holder.take(a.lock(), a.client());
        int calls = a.client().machine().calls() - callsBefore;
        long millis = world.nowMillis() - beganMillis;
        Require.that(
                "patience",
                !Pacing.pollsTooOften(calls, MAX_CALLS_PER_SECOND * (millis / 1_000 + 1) + CLERK_CALLS),
                "A client that waited for a lock called the store more than 60 times a second.",
                "acquire may call the store 60 times a second, but client a called it " + calls + " times in " + millis
                        + " ms.");
    }

    private void requirePromptTake() {
        long millis = world.nowMillis() - releasedMillis;
        Require.that(
                "patience",
                !Pacing.isLate(millis, MAX_TAKE_MILLIS),
                "A waiting client did not have the lock a second after it was released.",
                "acquire must take a free lock within a second, but client a took it " + millis
                        + " ms after its release.");
    }

    private static boolean isWrite(PortCall call) {
        return call.operation().startsWith("put ");
    }
}
