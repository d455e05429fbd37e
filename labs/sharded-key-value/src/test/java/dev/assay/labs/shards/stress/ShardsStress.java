package dev.assay.labs.shards.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.ClerkLives;
import dev.assay.labs.shards.testbed.ControllerLives;
import dev.assay.labs.shards.testbed.Detours;
import dev.assay.labs.shards.testbed.GroupMemory;
import dev.assay.labs.shards.testbed.PlanRules;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.ShardedWorkload;
import dev.assay.labs.shards.testbed.Takeovers;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in plans, groups, controllers and clerks. */
@Part(id = Part.STRESS, title = "Stress")
final class ShardsStress {
    @Test
    @Check(
            id = "X1",
            title = "Plans for random configurations and groups are balanced, minimal and repeatable",
            schedules = 50)
    void plans(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("plan");
            List<Integer> known = IntStream.range(0, 1 + random.nextInt(9))
                    .mapToObj(_ -> Draw.scaled(random, 1, Integer.MAX_VALUE))
                    .distinct()
                    .toList();
            List<Integer> owners = IntStream.range(0, Configuration.SHARDS)
                    .mapToObj(shard -> Draw.from(random, known))
                    .toList();
            // Parsing makes new Integer objects, as reading from the store does.
            Configuration now = Configuration.parse(new Configuration(Draw.scaled(random, 1, 1L << 40), owners).text());
            List<Integer> groups = Draw.shuffled(random, known).subList(0, 1 + random.nextInt(known.size()));
            PlanRules.requireBalanced(solution, now, groups);
            PlanRules.requireFewestMoves(solution, now, groups);
            // This rule has its own graded test.
            if (Conventions.areEnforced()) {
                PlanRules.requireRepeatable(solution, now, groups);
            }
        });
    }

    @Test
    @Check(
            id = "X2",
            title = "A group executes random operations, and is restored from snapshots",
            schedules = 25,
            hint = "Compare apply() with the Javadoc of this operation in GroupOperation. Each shard has its own"
                    + " state, number and keys, and an operation that is refused changes none of them. A snapshot"
                    + " must contain all three for every shard.",
            hintFor = {"group"})
    void group(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomOperations(solution, schedule.stream("operations")).run());
        GroupMemory.requireFreedByDelete(solution);
    }

    @Test
    @Check(id = "X3", title = "Controllers compete, lose calls, are paused and die at random points", schedules = 30)
    void controllers(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ShardedSystem.run(
                schedule, own(solution), system -> new RandomControllers(system, schedule, false).run()));
    }

    @Test
    @Check(
            id = "X4",
            title = "The attempts of a clerk fail while its shard moves and another clerk writes",
            schedules = 10,
            hint = "Cache the configuration until an attempt fails. Send every operation to the owner once, and do"
                    + " not cache values.",
            hintFor = {"calls"})
    void clerks(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                ShardedSystem.run(schedule, own(solution), system -> new RandomClerks(system, schedule).run()));
    }

    @Test
    @Check(
            id = "X5",
            title = "Groups, controllers and clerks work together under random faults",
            schedules = 2,
            hint = "This test runs your groups, controllers and clerks together, so the cause can be in any of them."
                    + " If a test of a single class fails too, fix that failure first.",
            hintFor = {"owner", "data", "served", "publish", "settled", "ends", "number"})
    void everything(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workload");
            int shards = 1 + random.nextInt(Configuration.SHARDS);
            new ShardedWorkload(schedule, 1 + random.nextInt(4), shards, Draw.oneOf(random, 10, 40, 100))
                    .run(solution, random.nextInt(10));
        });
    }

    @Test
    @Check(
            id = "X6",
            title = "Snapshots restore replicas that have fallen behind, and large shards",
            hint = "restore() replaces every shard's state, number and keys, whatever the replica had. A snapshot has"
                    + " all keys of a shard of any size, and a deleted shard keeps its number for ever.",
            hintFor = "group")
    void snapshots(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RestorePairs.run(solution);
            GroupMemory.requireFreedByDelete(solution, true);
            LargeShard.run(solution, schedule);
        });
    }

    @Test
    @Check(id = "X7", title = "A controller is used again after others have made changes or crashed")
    void controllerReturns(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ControllerLives.comebacks(schedule, own(solution)));
    }

    @Test
    @Check(id = "X8", title = "An outage begins at each call of a controller to a group")
    void controllerOutages(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ControllerLives.outages(schedule, own(solution)));
    }

    @Test
    @Check(id = "X9", title = "Controllers move and recover large shards, and make many changes")
    void largeChanges(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ControllerLives.sizes(schedule, own(solution)));
    }

    @Test
    @Check(id = "X10", title = "Long-lived controllers compete under random faults", schedules = 20)
    void pooledControllers(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ShardedSystem.run(
                schedule, own(solution), system -> new RandomControllers(system, schedule, true).run()));
    }

    @Test
    @Check(id = "X11", title = "A shard moves on, moves back or freezes between the calls of a clerk")
    void clerkPauses(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ClerkLives.pauses(schedule, own(solution)));
    }

    @Test
    @Check(id = "X12", title = "A clerk waits through a long outage, and is used again")
    void clerkOutages(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ClerkLives.outages(schedule, own(solution)));
    }

    @Test
    @Check(id = "X13", title = "A group keeps nothing for each operation")
    void groupMemory(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            GroupMemory.requireNoHistory(solution);
            if (schedule.includes("leftovers")) {
                GroupMemory.requireNoLeftovers(solution);
            }
        });
    }

    @Test
    @Check(
            id = "X14",
            title = "A group takes a snapshot before every operation, with unusual keys and values",
            schedules = 5)
    void constantSnapshots(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomOperations(solution, schedule.stream("operations")).runWithFollower());
    }

    @Test
    @Check(
            id = "X15",
            title = "A controller loses a call and then pauses, while others take over or crash",
            schedules = 2)
    void takeovers(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Takeovers.sweep(schedule, own(solution)));
    }

    @Test
    @Check(id = "X16", title = "The attempts of a clerk fail at the old owner and then at the new one")
    void clerkDetours(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Detours.sweep(schedule, own(solution));
            Detours.sweepChases(schedule, own(solution));
        });
    }

    private static ShardedSystem.Deployment own(ShardsSolution solution) {
        return new ShardedSystem.Deployment(solution, solution, solution);
    }
}
