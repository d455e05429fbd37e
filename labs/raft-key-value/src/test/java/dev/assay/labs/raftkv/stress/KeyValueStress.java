package dev.assay.labs.raftkv.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.Costs;
import dev.assay.labs.raftkv.testbed.KeyValueWorkload;
import dev.assay.labs.raftkv.testbed.Plays;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.labs.raftkv.testbed.StartingState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Swarm;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in the replica, the machine and the clerk. */
@Part(id = Part.STRESS, title = "Stress")
final class KeyValueStress {
    @Test
    @Check(
            id = "X1",
            title = "The machine executes random commands, and takes and restores snapshots",
            schedules = 10,
            hint = "Check apply() first. Then check that a snapshot has the value and version of every written key,"
                    + " whatever the strings contain, and that restore() leaves nothing of the earlier state.",
            hintFor = {"store"})
    void machine(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomCommands(solution, schedule.stream("commands")).run());
    }

    @Test
    @Check(
            id = "X2",
            title = "Replicas get bursts of requests while leaders are cut off, replaced and crashed",
            schedules = 10)
    @GradedIn(part = "A", others = true)
    @GradedIn(
            part = "D",
            rules = {"log", "size", "speed"})
    void replicas(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = totals(solution, schedule);
            StartingState.draw(schedule).establish(group, Plus::new);
            new LeaderChanges(group, schedule, (random, server) -> {
                        int client = Draw.oneOf(random, 1, 1, 2, Integer.MAX_VALUE);
                        group.ask(server, client, new Plus(1 + random.nextInt(2)));
                    })
                    .run();
            if (schedule.includes("bare majority")) {
                group.executeWithBareMajority(schedule.stream("bare majority"), new Plus(1));
            }
            group.settle(new Plus(1));
        });
    }

    @Test
    @Check(
            id = "X3",
            title = "Reads and writes are executed in the order of the log while leaders change",
            schedules = 4)
    @GradedIn(part = "A", others = true)
    @GradedIn(
            part = "D",
            rules = {"log", "size", "speed"})
    void store(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<KeyCommand, KeyAnswer> group =
                    new ReplicaGroup<>(solution, solution::keyValues, KeyAnswer.class, 3, schedule).judgeSnapshots();
            StartingState.draw(schedule).establish(group, _ -> new Get("x"));
            new LeaderChanges(group, schedule, (random, server) -> {
                        KeyCommand command = random.chance(500) ? new Get("x") : new Put("x", "v", random.nextInt(8));
                        group.ask(server, 1 + random.nextInt(3), command);
                    })
                    .run();
            if (schedule.includes("bare majority")) {
                group.executeWithBareMajority(schedule.stream("bare majority"), new Get("x"));
            }
            group.settle(new Get("x"));
        });
    }

    @Test
    @Check(id = "X4", title = "Clients use the store on a faulty network while servers crash", schedules = 3)
    void faults(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("clients");
            Swarm swarm = Swarm.draw(schedule);
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3 + random.nextInt(3), schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group().judgeSnapshots();
            ClientMoves moves = ClientMoves.unattended();
            Plays.offer(workload, moves);
            workload.drawStartingState();
            group.boot();
            group.network().options(swarm.links());
            Plan plan = swarm.plan(schedule, group.size());
            long millis = Math.max(
                    2_000,
                    plan.steps().stream().mapToLong(Plan.Step::afterMillis).sum());
            for (int number = 0; number < 200; number++) {
                RandomStream request = schedule.stream("request", number);
                if (schedule.choose(10, "request", number) > 0) {
                    group.world().after(request.nextLong(0, millis), () -> moves.askAtRandom(request));
                }
            }
            long end = group.world().nowMillis() + millis + 1;
            plan.run(group.world());
            group.world().runFor(end - group.world().nowMillis());
            moves.runChecks();
        });
    }

    @Test
    @Check(id = "X5", title = "Replicas and the machine stay within the limits on time and memory")
    void costs(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Costs.requireSpeed(
                    totals(solution, schedule), 2 + schedule.stream("delay").nextInt(8), Plus::new);
            Costs.requireBoundedMemory(totals(solution, schedule), Plus::new);
            Costs.requireBoundedMemory(solution.keyValues());
        });
    }

    @Test
    @Check(
            id = "X6",
            title = "The attempts of clerks fail in random ways while other clients write",
            schedules = 20,
            hint = "After UNKNOWN or OutcomeUnknown, the value may have been written or may be written later."
                    + " ELSEWHERE and Unavailable mean that the attempt had no effect. Remember any doubt until the"
                    + " end of this operation, and no longer. A value that looks like yours may be another client's.",
            hintFor = {"truth"})
    void clerks(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomTries(solution, schedule).run());
    }

    @Test
    @Check(id = "X7", title = "A leader steps down in every way while requests wait, and leads again")
    void comebacks(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Comebacks.run(solution, schedule, 2, 0, 1, 4));
    }

    @Test
    @Check(id = "X8", title = "A replaced leader catches up from a snapshot, and leads again")
    void comebacksFromSnapshots(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Comebacks.run(solution, schedule, 35, 32));
    }

    @Test
    @Check(id = "X9", title = "Up to 1,100 requests wait at once")
    void crowds(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Comebacks.runCrowds(solution, schedule);
            SimilarIds.run(solution, schedule);
        });
    }

    @Test
    @Check(id = "X10", title = "Replicas stay small and fast while leaders are replaced again and again")
    @GradedIn(part = "A", others = true)
    @GradedIn(
            part = "D",
            rules = {"log", "size", "speed"})
    void costsAcrossTerms(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ReplicaGroup<Plus, Long> group = RunningTotal.group(solution, schedule);
            if (schedule.isRevised("snapshots across terms")) {
                group.judgeSnapshots();
            }
            Costs.requireBoundedMemoryAcrossTerms(group, Plus::new);
            group.elect(0);
            group.settle(new Plus(1));
            Costs.requireSpeed(group, 2, Plus::new);
        });
    }

    @Test
    @Check(id = "X11", title = "Snapshots carry many keys, long texts and high versions")
    void largeStores(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LargeStores.run(solution, schedule);
            for (int keys : List.of(2, 20, 150)) {
                schedule.trial().runCase(() -> {
                    if (schedule.includes("random commands", keys)) {
                        List<String> names = IntStream.range(0, keys)
                                .mapToObj(key -> "k" + key)
                                .toList();
                        new RandomCommands(solution, schedule.stream("random commands", keys), names)
                                .run(600 / keys, schedule.size("commands", 2_000));
                    }
                });
            }
        });
    }

    @Test
    @Check(id = "X12", title = "One server fails for a while, and then becomes the leader")
    void serverOutages(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ServerOutages.run(solution, schedule));
    }

    @Test
    @Check(id = "X13", title = "A leader is replaced and leads again, after restarts, backlogs and snapshots")
    void comebacksFromEveryState(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Comebacks.runFromEveryState(solution, schedule));
    }

    @Test
    @Check(id = "X14", title = "Replicas stay small and fast after bursts, restarts and snapshots")
    @GradedIn(part = "A", others = true)
    @GradedIn(
            part = "D",
            rules = {"log", "size", "speed"})
    void costsAfterBursts(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            if (schedule.includes("bursts")) {
                ReplicaGroup<KeyCommand, KeyAnswer> group = new KeyValueWorkload(solution, 3, schedule)
                        .group()
                        .scrambleIds()
                        .judgeSnapshots();
                int leader = group.boot();
                // With this many keys, a replica that keeps its old snapshots grows measurably.
                IntStream.range(0, 20).forEach(key -> group.execute(leader, new Put("k" + key, "v", 0)));
                Costs.requireBoundedMemoryInBursts(group, _ -> new Get("k0"));
            }
            for (StartingState start : StartingState.values()) {
                schedule.trial().runCase(() -> {
                    if (schedule.includes("speed from " + start)) {
                        ReplicaGroup<Plus, Long> group =
                                RunningTotal.group(solution, schedule).judgeSnapshots();
                        start.establish(group, Plus::new);
                        group.settle(new Plus(1));
                        Costs.requireSpeed(group, 2, Plus::new);
                    }
                });
            }
        });
    }

    /** Three to five replicas of a machine that adds numbers. */
    private static ReplicaGroup<Plus, Long> totals(RaftKeyValueSolution solution, Schedule schedule) {
        RandomStream random = schedule.stream("group");
        ReplicaGroup<Plus, Long> group =
                new ReplicaGroup<>(solution, RunningTotal::new, Long.class, Draw.oneOf(random, 3, 3, 4, 5), schedule);
        return (random.chance(500) ? group.scrambleIds() : group).judgeSnapshots();
    }
}
