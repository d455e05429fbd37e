package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.labs.keyvalue.testbed.AfterOutages;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockHolder;
import dev.assay.labs.keyvalue.testbed.LockScenarios;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.labs.keyvalue.testbed.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Locks of the submission, on the reference's server and clerk. */
@Part(id = "C", title = "The lock")
final class Locks {
    private static KeyValueSystem system(World world, Schedule schedule) {
        KeyValueSolution reference = Submission.reference(KeyValueSolution.class);
        return new KeyValueSystem(world, schedule, reference, reference);
    }

    /** A client that takes a lock some times, for so long each. */
    private static void rounds(
            KeyValueSystem system, KeyValueSolution solution, LockHolder holder, String name, int rounds, long millis) {
        rounds(system, solution, holder, name, StartingState.FRESH, rounds, millis);
    }

    /** The same for the first client, which may have a past. */
    private static void rounds(KeyValueSystem system, KeyValueSolution solution, LockHolder holder, String name,
            StartingState start, int rounds, long millis) {
        KeyValueSystem.Client one = system.client(name);
        Lock lock = one.lock(solution, "door");
        one.prepareLock(start, lock);
        one.begin(rounds + " rounds with the lock", client -> {
            for (int round = 0; round < rounds; round++) {
                holder.hold(lock, client, millis);
            }
        });
    }

    @Test
    @Check(id = "C1", title = "One client acquires two locks and releases them in the same order", points = 6,
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void twoLocks(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            releaseInOrder(solution, schedule);
            requireExclusion(solution, schedule);
        });
    }

    private static void releaseInOrder(KeyValueSolution solution, Schedule schedule) {
        new Explorer(KeyValueSystem.setup(solution, schedule))
                .everyCall(Trouble.LOSSES, world -> {
                    KeyValueSystem system = system(world, schedule);
                    for (String name : List.of("a", "b")) {
                        KeyValueSystem.Client one = system.client(name);
                        Lock left = one.lock(solution, "left");
                        Lock right = one.lock(solution, "right");
                        if (name.equals("a")) {
                            one.prepareLock(StartingState.drawShort(schedule), left);
                        }
                        one.begin("takes both locks, and gives both back", client -> {
                            left.acquire();
                            right.acquire();
                            left.release();
                            right.release();
                        });
                        system.await(5_000);
                    }
                });
    }

    /** A lock that never waits would get through the scene above. */
    private static void requireExclusion(KeyValueSolution solution, Schedule schedule) {
        KeyValueSystem system = system(new World(KeyValueSystem.setup(solution, schedule)), schedule);
        LockHolder holder = new LockHolder("door");
        rounds(system, solution, holder, "a", 1, 2_000);
        system.world().runFor(1_200);
        rounds(system, solution, holder, "b", 1, 10);
        system.await(10_000);
    }

    @Test
    @Check(id = "C2", title = "Two clients take turns, and each call in turn is lost, late or unanswered", points = 8,
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void everyLoss(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long millis : List.of(30L, 170L)) {
                new Explorer(KeyValueSystem.setup(solution, schedule)).everyCall(Trouble.LOSSES, world -> {
                    KeyValueSystem system = system(world, schedule);
                    LockHolder holder = new LockHolder("door");
                    rounds(system, solution, holder, "a", StartingState.drawShort(schedule, millis), 3, millis);
                    rounds(system, solution, holder, "b", 3, millis);
                    system.await(20_000);
                });
            }
            takenDuringRelease(solution, schedule);
        });
    }

    /** While a waits in vain for the answer to its release, b takes the lock; b still has it when a wants it again. */
    private static void takenDuringRelease(KeyValueSolution solution, Schedule schedule) {
        World.Setup near = KeyValueSystem.setup(solution, schedule).withLatency(Latency.millis(1, 2));
        new Explorer(near).everyCallOf(call -> call.instance().equals("a"), List.of(new Fault.LostReply()), world -> {
            KeyValueSystem system = system(world, schedule);
            LockHolder holder = new LockHolder("door");
            KeyValueSystem.Client other = system.client("b");
            Lock othersLock = other.lock(solution, "door");
            KeyValueSystem.Client one = system.client("a");
            Lock lock = one.lock(solution, "door");
            one.prepareLock(StartingState.drawShort(schedule), lock);
            one.begin("takes the lock twice", client -> {
                holder.take(lock, client);
                other.begin("has the lock for a second", next -> {
                    next.machine().time().sleep(10);
                    holder.hold(othersLock, next, 1_000);
                });
                holder.release(lock, client);
                holder.hold(lock, client, 0);
            });
            system.await(20_000);
        });
    }

    @Test
    @Check(id = "C3", title = "One of two clients pauses before a call", points = 7,
            keeps = "Only here does a client stand still between reading and writing without any loss.",
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void pauses(KeyValueSolution solution, Schedules schedules) {
        List<Fault> pauses = List.of(new Fault.Pause(15), new Fault.Pause(100), new Fault.Pause(700));
        schedules.forEach(schedule -> new Explorer(KeyValueSystem.setup(solution, schedule))
                .everyCallOf(call -> call.instance().equals("a"), pauses, world -> {
                    KeyValueSystem system = system(world, schedule);
                    LockHolder holder = new LockHolder("door");
                    rounds(system, solution, holder, "a", StartingState.drawShort(schedule), 3, 30);
                    rounds(system, solution, holder, "b", 3, 30);
                    system.await(20_000);
                }));
    }

    @Test
    @Check(id = "C4", title = "Four clients take turns, and one call in seven is lost", points = 7, schedules = 30,
            keeps = "More than two clients meet, and several calls of one operation are lost.",
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    @AlsoRuns(stress = "ClientStress#locks", schedules = 20, submitted = "lock")
    @AlsoRuns(stress = "ClientStress#waiting", schedules = 6, submitted = "lock")
    @AlsoRuns(stress = "LockStress#races", schedules = 1, submitted = "lock")
    void chaos(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                Explorer.seeds(schedule, KeyValueSystem.setup(solution, schedule), 150, Trouble.LOSSES, world -> {
                    KeyValueSystem system = system(world, schedule);
                    LockHolder holder = new LockHolder("door");
                    rounds(system, solution, holder, "a", StartingState.draw(schedule), 3, 20);
                    for (String name : List.of("b", "c", "d")) {
                        rounds(system, solution, holder, name, 3, 20);
                    }
                    system.await(120_000);
                }));
    }

    @Test
    @Check(id = "C5", title = "A client waits for a lock for ten seconds, and for a minute", points = 5,
            hint = "A lock never expires. acquire must wait until the holder releases it, however long that takes.",
            hintFor = "one holder")
    void waiting(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long heldMillis : List.of(9_000L, 9_700L, 62_000L)) {
                World.Setup near = KeyValueSystem.setup(solution, schedule).withLatency(Latency.millis(1, 2));
                Explorer.tryOne(schedule,
                        () -> LockScenarios.longWait(system(new World(near), schedule), solution, heldMillis));
            }
        });
    }

    @Test
    @Check(id = "C6", title = "A released lock is acquired by another client, which keeps it", points = 3,
            hint = "release must free the lock, and must not wait for other clients. acquire must recognize its"
                    + " own name after MAYBE.",
            hintFor = "ends")
    void keeps(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new Explorer(KeyValueSystem.setup(solution, schedule))
                .everyCallOf(call -> call.instance().equals("a"), Trouble.LOSSES, world -> LockScenarios.handOver(
                        system(world, schedule), solution, StartingState.drawShort(schedule), 6_000)));
    }

    @Test
    @Check(id = "C7", title = "After many outages, a lock is as good as new", points = 2)
    void recovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                AfterOutages.lock(schedule, Submission.reference(KeyValueSolution.class), solution));
    }
}
