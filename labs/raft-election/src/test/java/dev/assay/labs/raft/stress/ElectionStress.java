package dev.assay.labs.raft.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Explore;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.labs.raft.testbed.Repeatability;
import dev.assay.labs.raft.testbed.SteadyState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Swarm;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in one server and in whole clusters. */
@Part(id = Part.STRESS, title = "Stress")
final class ElectionStress {
    @Test
    @Check(id = "X1", title = "One server receives random messages and crashes at random points", schedules = 40)
    @GradedIn(part = "A")
    @GradedIn(part = "D", rules = "disk")
    @GradedIn(part = "E", others = true)
    void oneServer(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomPeers(solution, schedule).run());
    }

    @Test
    @Check(
            id = "X2",
            title = "A cluster of any size survives random faults, and any majority elects a leader",
            schedules = 8)
    void faults(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> disturb(cluster(solution, schedule).checkEachServer(), schedule));
    }

    @Test
    @Check(id = "X3", title = "A cluster stays safe when messages and timers are delayed without limit")
    @Explore(walk = 3, pct = 3)
    void anyOrder(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Swarm swarm = Swarm.draw(schedule);
            RaftCluster cluster =
                    cluster(solution, schedule).links(swarm.links()).boot();
            swarm.plan(schedule, cluster.size()).run(cluster.world());
            cluster.runFor(2_000);
        });
    }

    @Test
    @Check(id = "X4", title = "Servers that start together elect a leader, keep it cheaply, and behave repeatably")
    void steadyState(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("cluster");
            long delayMicros = random.nextLong(0, 20_000);
            SteadyState.require(new RaftCluster(solution, 5 + random.nextInt(3), schedule)
                    .links(LinkOptions.delay(delayMicros, delayMicros))
                    .checkEachServer()
                    .limitMessages(40)
                    .boot());
            Repeatability.require(solution, schedule);
        });
    }

    @Test
    @Check(id = "X5", title = "Election timeouts are random, whichever event arms the timer", schedules = 5)
    void timeouts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
            bench.awaitCampaign("its boot", ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
            switch (schedule.stream("event").nextInt(5)) {
                case 0 -> ElectionTimeouts.requireRandom("an unanswered campaign", round -> bench);
                case 1 -> ElectionTimeouts.requireRandom("its boot", round -> bench.restart());
                case 2 ->
                    ElectionTimeouts.requireRandom(
                            "its leader's last heartbeat",
                            round -> bench.deliver(
                                    1, new AppendEntries(bench.status().term())));
                case 3 ->
                    ElectionTimeouts.requireRandom(
                            "its last vote",
                            round -> bench.deliver(
                                    1, new RequestVote(bench.status().term() + 1, 0, 0)));
                default ->
                    ElectionTimeouts.requireRandom(
                            "stepping down as leader",
                            round -> bench.deliver(1, new AppendEntriesReply(bench.elect() + 1, false)));
            }
        });
    }

    /** One to seven servers with different logs, not booted yet. */
    private static RaftCluster cluster(RaftSolution solution, Schedule schedule) {
        RandomStream random = schedule.stream("cluster");
        RaftCluster cluster = new RaftCluster(solution, 1 + random.nextInt(7), schedule);
        if (random.chance(500)) {
            for (int id : cluster.everybody()) {
                long[] log = new long[random.nextInt(4)];
                Arrays.fill(log, 1 + random.nextInt(3));
                cluster.disk(id, new HardState(3, RaftNode.NONE), log);
            }
        }
        return cluster;
    }

    private static void disturb(RaftCluster cluster, Schedule schedule) {
        RandomStream random = schedule.stream("outage");
        Swarm swarm = Swarm.draw(schedule);
        if (swarm.links().duplicatePermille() == 0) { // Duplicated requests need additional answers.
            cluster.limitMessages(40);
        }
        swarm.plan(schedule, cluster.size())
                .run(cluster.links(swarm.links()).boot().world());
        cluster.runFor(Draw.oneOf(random, 0, 2_000, 15_000));

        cluster.links(LinkOptions.LAN).world().calm();
        int[] minority = Draw.shuffled(
                        random, IntStream.of(cluster.everybody()).boxed().toList())
                .stream()
                .limit((cluster.size() - 1) / 2)
                .mapToInt(Integer::intValue)
                .toArray();
        IntStream.of(minority).forEach(cluster.world()::crash);
        cluster.awaitLeader("the network was repaired and a minority crashed", cluster.allBut(minority));
        cluster.boot().runFor(4_000); // The latest messages of the faulty network arrive.
        cluster.requireCalm(cluster.awaitSettledLeader("all faults ended"), 2_000);
    }
}
