package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.CommandSystem;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockScenarios;
import dev.assay.labs.keyvalue.testbed.Plays;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.labs.keyvalue.testbed.Trouble;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Clerks, locks and sessions that make random requests over a faulty network. All parts are the solution's own. */
@Part(id = Part.STRESS, title = "Stress")
final class ClientStress {
    private static final long MAX_OUTAGE_MILLIS = 90_000;
    private static final int STEPS = 24;

    /** Adds clients with the given names to a world, brings the first into a state, and offers their requests. */
    private interface Clients {
        void offer(World world, List<String> names, StartingState start, ClientMoves moves);
    }

    private static void play(KeyValueSolution solution, Schedule schedule, Clients clients) {
        RandomStream random = schedule.stream("workload");
        long gapMillis = Draw.oneOf(random, 10L, 60L, 300L);
        boolean isOutage = random.chance(80);
        long troubleMillis = isOutage ? random.nextLong(1, MAX_OUTAGE_MILLIS) : STEPS * gapMillis + 3_000;
        World.Setup setup = KeyValueSystem.setup(solution, schedule);
        AtomicLong endMillis = new AtomicLong();
        World world = isOutage
                ? Trouble.outage(setup, Draw.from(random, Trouble.LOSSES), endMillis::get)
                : Trouble.random(setup, endMillis::get);
        ClientMoves moves = ClientMoves.unattended();
        List<String> names = List.of("a", "b", "c", "d").subList(0, isOutage ? 1 : 2 + random.nextInt(3));
        clients.offer(world, names, StartingState.draw(schedule), moves);
        endMillis.set(world.nowMillis() + troubleMillis);
        for (int step = 0; step < STEPS; step++) {
            // A choice of the schedule, so that shrinking can drop the requests that a failure does not need.
            if (schedule.choose(4, "request", step) > 0) {
                moves.askAtRandom(schedule.stream("request", step));
            }
            world.runFor(random.chance(400) ? 0 : random.nextLong(0, 2 * gapMillis));
        }
        world.runFor(Math.max(0, endMillis.get() - world.nowMillis()));
        moves.runChecks();
    }

    private static KeyValueSystem system(KeyValueSolution solution, World world, Schedule schedule) {
        return new KeyValueSystem(world, schedule, solution, solution).checkingRetries();
    }

    @Test
    @Check(id = "X4", title = "Clerks read and write through losses, pauses and outages", schedules = 30)
    void clerks(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> play(solution, schedule, (world, names, start, moves) -> {
            KeyValueSystem system = system(solution, world, schedule);
            List<String> keys = schedule.stream("keys").chance(500) ? List.of("k") : List.of("left", "right");
            List<KeyValueSystem.Client> users =
                    names.stream().map(system::client).toList();
            users.getFirst().prepareClerk(start, keys.getFirst());
            Plays.offerOperations(world, users, keys, schedule, moves);
            Plays.offerCheck(system, moves);
        }));
    }

    @Test
    @Check(
            id = "X5",
            title = "Clients compete for locks through losses, pauses and outages",
            schedules = 30,
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void locks(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> play(solution, schedule, (world, names, start, moves) -> {
            KeyValueSystem system = system(solution, world, schedule);
            Plays.offerLocks(solution, names.stream().map(system::client).toList(), start, schedule, moves);
            Plays.offerCheck(system, moves);
        }));
    }

    @Test
    @Check(id = "X6", title = "A lock is held for a long time, or is never released", schedules = 12)
    void waiting(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("wait");
            World.Setup setup = KeyValueSystem.setup(solution, schedule);
            if (random.chance(200)) {
                World world = new World(setup.withLatency(Latency.millis(1, 2)));
                long heldMillis = random.nextLong(1_000, random.chance(200) ? MAX_OUTAGE_MILLIS : 8_000);
                LockScenarios.longWait(system(solution, world, schedule), solution, heldMillis);
            } else {
                StartingState start = StartingState.drawShort(schedule);
                World world = Trouble.random(setup, start.idleMillis() + 3_000);
                LockScenarios.handOver(system(solution, world, schedule), solution, start, 20_000);
            }
        });
    }

    @Test
    @Check(id = "X7", title = "Sessions send commands through losses, duplicates, pauses and outages", schedules = 20)
    void sessions(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> play(solution, schedule, (world, names, start, moves) -> {
            int repeatedPermille = Draw.oneOf(schedule.stream("duplicates"), 0, 100, 500);
            Plays.offerCommands(
                    new CommandSystem(world, schedule, solution, repeatedPermille).checkingRetries(),
                    names,
                    start,
                    moves);
        }));
    }
}
