package dev.assay.labs.raft.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Explore;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.Disk;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.labs.raft.testbed.Repeatability;
import dev.assay.labs.raft.testbed.Situation;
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
    @GradedIn(
            part = "D",
            rules = {"disk", "M2", "M3"})
    @GradedIn(part = "E", others = true)
    void oneServer(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new RandomPeers(solution, schedule).run());
    }

    @Test
    @Check(
            id = "X2",
            title = "A cluster of any size survives random faults, and any majority elects a leader",
            schedules = 8)
    @GradedIn(
            part = "D",
            rules = {"disk", "M2", "M3"})
    @GradedIn(part = "E", others = true)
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

    @Test
    @Check(
            id = "X6",
            title = "After any short history, a server keeps its deadline and can still follow and lead",
            schedules = 100)
    @GradedIn(part = "A")
    @GradedIn(
            part = "D",
            rules = {"disk", "M2", "M3"})
    @GradedIn(part = "E", others = true)
    void histories(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            if (schedule.stream("audit").chance(250)) {
                RandomPeers.requireSameDeadline(solution, schedule);
            } else {
                new RandomPeers(solution, schedule).runAndAudit();
            }
        });
    }

    @Test
    @Check(id = "X7", title = "A bare majority with different terms, votes and logs elects a leader", schedules = 8)
    void unevenStart(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("cluster");
            RaftCluster cluster = new RaftCluster(solution, 2 + random.nextInt(4), schedule);
            int first = random.nextInt(cluster.size());
            int[] majority = IntStream.rangeClosed(0, cluster.size() / 2)
                    .map(i -> (first + i) % cluster.size())
                    .toArray();
            for (int id : majority) {
                long[] log = new long[random.nextInt(4)];
                Arrays.fill(log, 1);
                cluster.disk(
                        id,
                        new HardState(Draw.oneOf(random, 2, 3, 4, 500), random.nextInt(cluster.size() + 1) - 1),
                        log);
            }
            Disk one = cluster.disk(majority[0]);
            Disk other = cluster.disk(majority[1]);
            Situation.TERM_AGAINST_LOG.reachedIf(
                    (one.hardState().term() - other.hardState().term()) * (one.lastLogIndex() - other.lastLogIndex())
                            < 0);
            IntStream.of(majority).forEach(cluster.world()::boot);
            cluster.awaitLeader("a bare majority booted with different terms and logs", majority);
        });
    }

    @Test
    @Check(id = "X8", title = "Terms and log indexes that do not fit into an int")
    void largeNumbers(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long jump : new long[] {1L << 31, (1L << 32) - 1, 1L << 40}) {
                Bench bench = new Bench(solution, 3, schedule, new HardState(jump, RaftNode.NONE), jump, jump).boot();
                long term = jump;
                for (long[] log : new long[][] {{2 + jump, jump}, {1, 2 * jump}, {jump, 1}}) {
                    term += jump;
                    RequestVote request = new RequestVote(term, log[0], log[1]);
                    Require.matches(
                            "vote",
                            "A server gave the wrong answer to a vote request whose term or log index does not fit"
                                    + " into an int.",
                            "The answer to " + request,
                            new RequestVoteReply(term, log[1] >= jump),
                            bench.ask(1, request, RequestVoteReply.class));
                }
                bench.deliver(1, new AppendEntries(term + jump))
                        .runFor(25)
                        .restart()
                        .makeLeader();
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
