package dev.assay.labs.raftlog.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.CheckedFollower;
import dev.assay.labs.raftlog.testbed.Plays;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.labs.raftlog.testbed.Traffic;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import dev.assay.simulator.Swarm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in one follower, one leader and whole clusters. */
@Part(id = Part.STRESS, title = "Stress")
final class ReplicationStress {
    @Test
    @Check(
            id = "X1",
            title = "A follower receives random requests and snapshots, and crashes at random points",
            schedules = 20)
    @GradedIn(part = "F")
    @GradedIn(part = "G")
    @GradedIn(part = "H", others = true)
    void follower(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomLeaders(solution, schedule).run());
    }

    @Test
    @Check(
            id = "X2",
            title = "A leader receives late and repeated answers, is deposed, and is elected again",
            schedules = 15,
            hint = "Commit the highest entry of your own term that more than half of all servers have, counting"
                    + " yourself. Take a follower's progress from the matchIndex of its replies in this term, and"
                    + " reset it after each election.",
            hintFor = {"commit"})
    @GradedIn(part = "F", others = true)
    @GradedIn(part = "G", rules = "disk")
    @GradedIn(part = "H")
    void leader(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomFollowers(solution, schedule).run());
    }

    @Test
    @Check(
            id = "X3",
            title = "A cluster of any size survives random faults while clients submit commands",
            schedules = 6)
    @GradedIn(part = "G")
    @GradedIn(part = "H", others = true)
    void faults(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("cluster");
            Swarm swarm = Swarm.draw(schedule);
            RaftCluster cluster = new RaftCluster(solution, 1 + random.nextInt(7), schedule);
            int entriesPerSnapshot = Draw.oneOf(random, 0, 1, 3, 10, 30);
            cluster.compactEvery(entriesPerSnapshot).links(swarm.links());
            WorkloadPart.run(entriesPerSnapshot == 0 ? "G" : "H", () -> disturb(cluster, swarm, schedule, random));
        });
    }

    private static void disturb(RaftCluster cluster, Swarm swarm, Schedule schedule, RandomStream random) {
        if (random.chance(400)) {
            divergeLogs(cluster, random);
        } else {
            StartingState.draw(schedule).ifPresent(state -> state.prepareDisks(cluster));
        }
        ClientMoves moves = ClientMoves.unattended();
        Plays.offer(cluster.checkEachServer().boot(), moves);
        Plan plan = swarm.plan(schedule, cluster.size());
        long millis = Math.max(
                3_000, plan.steps().stream().mapToLong(Plan.Step::afterMillis).sum());
        planClients(cluster, moves, schedule, millis);
        plan.run(cluster.world());
        cluster.runFor(millis + 1 - cluster.world().nowMillis());

        cluster.links(LinkOptions.LAN).world().calm();
        int[] minority = IntStream.range(0, (cluster.size() - 1) / 2).toArray();
        IntStream.of(minority).forEach(cluster.world()::crash);
        cluster.agree("the network was repaired and a minority crashed", cluster.allBut(minority));
        cluster.boot();
        moves.runChecks();
    }

    /** Bursts of commands to random servers. Some are followed by a short outage of the leader. */
    private static void planClients(RaftCluster cluster, ClientMoves moves, Schedule schedule, long millis) {
        for (int number = 0; number < 60; number++) {
            RandomStream random = schedule.stream("burst", number);
            int choice = schedule.choose(10, "burst", number);
            if (choice > 0) {
                cluster.world().after(random.nextLong(0, millis), () -> {
                    for (int count = Draw.scaled(random, 1, 4 * cluster.size()); count > 0; count--) {
                        moves.askAtRandom(random);
                    }
                    int leader = cluster.leaderAmong(cluster.everybody());
                    if (choice == 1 && leader != RaftNode.NONE) {
                        cluster.network().isolate(leader);
                        cluster.world()
                                .after(
                                        random.nextLong(0, 1_500),
                                        () -> cluster.network().reconnect(leader));
                    }
                });
            }
        }
    }

    /** Each server's log is a part of an earlier server's log, followed by entries of a term of its own. */
    private static void divergeLogs(RaftCluster cluster, RandomStream random) {
        List<long[]> logs = new ArrayList<>(List.of(new long[0]));
        for (int id :
                Draw.shuffled(random, IntStream.of(cluster.everybody()).boxed().toList())) {
            long[] earlier = Draw.from(random, logs);
            int shared = Draw.scaled(random, 0, earlier.length);
            long[] log = Arrays.copyOf(earlier, shared + Draw.scaled(random, 0, 40));
            Arrays.fill(log, shared, log.length, logs.size());
            logs.add(log);
            cluster.disk(id, new HardState(cluster.size(), RaftNode.NONE), log);
        }
    }

    @Test
    @Check(
            id = "X4",
            title = "A healthy cluster commits quickly and stays within the limits on messages",
            hint = "Send a follower only the entries that it has not acknowledged. An idle leader sends only"
                    + " heartbeats, does not answer their replies, and writes nothing to its disk.",
            hintFor = {"M10"})
    void limits(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("commands");
            RaftCluster cluster =
                    new RaftCluster(solution, 3, schedule).checkEachServer().boot();
            cluster.agree("three servers booted");
            int leader = cluster.runFor(500).awaitLeader("a command was applied");
            Traffic traffic = new Traffic(cluster);
            int count = 20 + random.nextInt(20);
            String command = "x".repeat(Draw.scaled(random, 1, 5_000));
            for (int i = 0; i < count; i++) {
                commitInPeace(cluster, leader, command, 1);
            }
            traffic.requireSentOnce((long) count * command.length());
            traffic.reset();
            commitInPeace(cluster, leader, command, 12);
            traffic.requireMessages(2 * 2 * 36, "twelve commands");
            cluster.runFor(1_000);
            traffic.requireQuiet();
        });
    }

    private static void commitInPeace(RaftCluster cluster, int leader, String command, int times) {
        for (int i = 0; i < times; i++) {
            cluster.submit(leader, command);
        }
        long last = cluster.disk(leader).lastLogIndex();
        Require.that(
                "progress",
                cluster.world().runUntil(() -> cluster.isApplied(last, cluster.everybody()), 1_000),
                "A command submitted to a healthy cluster had not reached every state machine after one second.");
    }

    @Test
    @Check(
            id = "X5",
            title = "A leader repairs a follower's log with few refusals",
            schedules = 3,
            hint = "Do not go back one entry at a time. Let the rejection name the index at which the conflicting"
                    + " term starts, or the end of the follower's log, and continue from there.",
            hintFor = {"M10"})
    void repair(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("logs");
            int shared = random.nextInt(10);
            long[] newer = new long[shared + 1 + random.nextInt(90)];
            long[] older = new long[shared + Draw.scaled(random, 0, 90)];
            int entriesPerTerm = 23 + random.nextInt(70);
            Arrays.setAll(newer, i -> i < shared ? 1 : 6);
            Arrays.setAll(older, i -> i < shared ? 1 : 2 + (i - shared) / entriesPerTerm);
            RaftCluster cluster = new RaftCluster(solution, 2, schedule)
                    .links(LinkOptions.delay(1_000, 1_000))
                    .disk(0, new HardState(6, RaftNode.NONE), newer)
                    .disk(1, new HardState(6, RaftNode.NONE), older);
            Traffic traffic = new Traffic(cluster.checkEachServer());
            cluster.boot().agree("two servers with different logs booted");
            traffic.requireFewRefusals();
        });
    }

    @Test
    @Check(id = "X6", title = "One bare majority follows another, and messages of earlier terms arrive", schedules = 3)
    void majorities(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> changeMajorities(solution, schedule, 0));
    }

    private static void changeMajorities(RaftSolution solution, Schedule schedule, int stateLength) {
        Schedule relay = schedule.part("relay");
        new Majorities(new RaftCluster(solution, 5, relay), relay, stateLength).relay();
        int size = Draw.oneOf(schedule.stream("size"), 3, 3, 4, 5, 5, 7);
        new Majorities(StartingState.drawCluster(solution, size, schedule), schedule, stateLength).rotate();
    }

    @Test
    @Check(id = "X7", title = "Logs and commands of very different lengths are replicated")
    void sizes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> SituationLog.everyCase(
                List.of(17, 140, 1_100),
                size -> Sweep.runCase(schedule, "size " + size, () -> {
                    RandomStream random = schedule.stream("sizes", size);
                    long[] newer = new long[schedule.size("entries", size)];
                    long[] older = new long[newer.length / 2];
                    int shared = Draw.scaled(random, 0, older.length / 2);
                    Arrays.setAll(newer, i -> i < shared ? 1 : 200);
                    Arrays.setAll(older, i -> i < shared ? 1 : 2 + 12L * i / older.length);
                    HardState state = new HardState(200, RaftNode.NONE);
                    new CheckedFollower(new Bench(solution, 3, schedule, state, older))
                            .send(1, Bench.append(200, 0, 0, newer.length, newer));

                    RaftCluster cluster = new RaftCluster(solution, 3, schedule)
                            .disk(0, state, newer)
                            .disk(1, state, older);
                    Operator operator = new Operator(cluster, random);
                    int leader = operator.connect(0, 1).commit(1).awaitLeader();
                    // The shortest log gets the longest command and the largest burst.
                    for (String command : List.of(" ", "noop", "x".repeat(1_200_000 / size))) {
                        cluster.submit(leader, command);
                    }
                    operator.commit(1).connect(1, 2).commit(1).commit(schedule.size("burst", 2_400 / size));
                })));
    }

    @Test
    @Check(id = "X8", title = "A follower's catch-up is interrupted after each message")
    void catchUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CatchUp.sweep(solution, schedule, 0));
    }

    @Test
    @Check(id = "X9", title = "The transfer of a snapshot is interrupted after each message")
    void snapshotTransfer(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CatchUp.sweep(solution, schedule, CatchUp.findStateLength(solution, schedule, 80, 1_280, 20_480));
            installOverEveryLog(solution, schedule);
        });
    }

    /** A snapshot meets logs that end before, at and after its last entry, in an older, the same and a newer term. */
    private static void installOverEveryLog(RaftSolution solution, Schedule schedule) {
        for (int length = 2; length <= 4; length++) {
            for (long term = 2; term <= 4; term++) {
                long[] log = new long[length];
                Arrays.fill(log, term);
                log[0] = 1;
                Bench bench = new Bench(solution, 5, schedule, new HardState(4, RaftNode.NONE), log);
                CheckedFollower follower = new CheckedFollower(bench);
                follower.send(1, new InstallSnapshot(5, 3, 3, 0, "state after 3", true));
                Require.that(
                        "log",
                        bench.disk().termAt(3) == 3,
                        "A follower kept an entry that conflicts with its leader's snapshot.");
                follower.send(1, Bench.append(5, 3, 3, 4, 5));
            }
        }
    }

    @Test
    @Check(id = "X10", title = "Snapshots are passed on from one bare majority to the next", schedules = 3)
    void snapshotMajorities(RaftSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> changeMajorities(solution, schedule, Draw.scaled(schedule.stream("state"), 32, 160)));
    }

    @Test
    @Check(id = "X11", title = "A server in any role receives a message, and crashes at each point")
    void crashPoints(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CrashPoints.sweep(solution, schedule, false));
    }

    @Test
    @Check(id = "X12", title = "Servers that fell behind in different ways catch up under faults")
    void recoveries(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> recover(solution, schedule, 0));
    }

    @Test
    @Check(id = "X13", title = "A server in any role receives a snapshot, and crashes at each point")
    void snapshotCrashPoints(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CrashPoints.sweep(solution, schedule, true));
    }

    @Test
    @Check(id = "X14", title = "Servers that fell behind in different ways get snapshots under faults")
    void snapshotRecoveries(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                recover(solution, schedule, CatchUp.findStateLength(solution, schedule, 80, 1_280, 20_480, 70_000)));
    }

    private static void recover(RaftSolution solution, Schedule schedule, int stateLength) {
        // Hundreds of large transfers would use up the memory budget of a correct solution.
        List<StartingState> states =
                stateLength > 13_000 ? List.of(StartingState.SHORT_LOG) : List.of(StartingState.values());
        CatchUp.sweepStates(solution, schedule, states, stateLength);
        Recoveries.sweep(solution, schedule, states, stateLength);
    }
}
