package dev.assay.labs.raft.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Servers crash and links break: a majority finds a leader, a minority never does, and peace returns when they heal.
 */
@Part(id = "C", title = "Failures and partitions")
final class Partitions {
    @Test
    @Check(
            id = "C1",
            title = "A cut-off leader is replaced, and steps down when it comes back",
            points = 5,
            schedules = 30,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestReElection3A, the first re-election that a student meets")
    void reElection(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
            int first = cluster.awaitLeader("three servers booted");
            cluster.network().isolate(first);
            cluster.awaitLeader("the leader was cut off", cluster.allBut(first));
            cluster.network().reconnect(first);
            int second = cluster.awaitSettledLeader("the old leader came back");
            int other = (second + 1) % 3;
            int alone = (second + 2) % 3;
            cluster.network().isolate(second);
            cluster.network().isolate(other);
            for (int step = 0; step < 50; step++) {
                cluster.runFor(100);
                if (cluster.leads(alone)) {
                    throw Violation.of(
                            "quorum",
                            "A server that was cut off from both others became leader.",
                            "S" + alone + " became leader although it was cut off from both other servers, so it"
                                    + " cannot have had a majority.");
                }
            }
            cluster.network().reconnect(other);
            cluster.awaitLeader("two of three servers were reconnected", other, alone);
            cluster.network().reconnect(second);
            cluster.awaitLeader("all three servers were reconnected");
            requireLastingLeader(cluster);
        });
    }

    @Test
    @Check(
            id = "C2",
            title = "Any four of seven servers elect a leader",
            points = 5,
            schedules = 15,
            feedback = Feedback.TRACE)
    void manyElections(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 7, schedule).skipStepDown().boot();
            RandomStream random = schedule.stream("victims");
            cluster.awaitLeader("seven servers booted");
            for (int round = 0; round < 10; round++) {
                int[] victims = draw(random, 7, 3);
                for (int victim : victims) {
                    cluster.network().isolate(victim);
                }
                cluster.awaitLeader("three of seven servers were cut off", cluster.allBut(victims));
                for (int victim : victims) {
                    cluster.network().reconnect(victim);
                }
                cluster.awaitLeader("all seven servers were reconnected");
            }
        });
    }

    @Test
    @Check(
            id = "C3",
            title = "A cluster has a leader exactly when it has a quorum, and keeps that leader",
            points = 3,
            schedules = 40,
            feedback = Feedback.TRACE)
    void quorum(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).skipStepDown().boot();
            RandomStream random = schedule.stream("victims");
            int leader = cluster.awaitSettledLeader("five servers booted");
            int[] others = cluster.allBut(leader);
            int[] chosen = draw(random, 4, 2);
            int[] victims = {leader, others[chosen[0]], others[chosen[1]]};
            cluster.world().crash(victims[1]);
            cluster.world().crash(victims[2]);
            cluster.requireCalm(leader, 3_000, "of the three remaining servers", cluster.allBut(victims[1], victims[2]));
            cluster.boot();
            cluster.requireCalm(leader, 1_000, "of a cluster with two restarted followers", cluster.everybody());
            for (int victim : victims) {
                cluster.world().crash(victim);
            }
            int[] survivors = cluster.allBut(victims);
            for (int step = 0; step < 200; step++) {
                cluster.runFor(100);
                for (int survivor : survivors) {
                    if (cluster.leads(survivor)) {
                        throw Violation.of(
                                "quorum",
                                "A server became leader although three of five servers were down.",
                                "S" + survivor + " leads, although three of five servers are down.");
                    }
                }
            }
            int back = victims[random.nextInt(3)];
            cluster.world().boot(back);
            cluster.awaitLeader("one of three crashed servers booted again", survivors[0], survivors[1], back);
        });
    }

    @Test
    @Check(
            id = "C4",
            title = "A leader that can only receive is replaced; one that can only send does no harm",
            points = 4,
            schedules = 15,
            feedback = Feedback.TRACE,
            keeps = "the only scripted test of one-way links; E3 has them by luck")
    void oneWay(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster mute = new RaftCluster(solution, 5, schedule).boot();
            int old = mute.awaitSettledLeader("five servers booted");
            for (int other : mute.allBut(old)) {
                mute.network().cut(old, other);
            }
            mute.awaitLeader("the leader's outgoing links were cut", mute.allBut(old));
            if (!mute.world().runUntil(() -> !mute.leads(old), 3_000)) {
                throw Violation.of(
                        "deposed",
                        "A leader kept leading for 3 s although it received the heartbeats of its successor.",
                        "S" + old + " still leads 3 s after its successor was elected, whose heartbeats it gets.")
                        .about("S" + old);
            }
            mute.network().heal();
            mute.awaitLeader("the old leader's outgoing links were repaired");

            RaftCluster deaf = new RaftCluster(solution, 5, schedule).boot();
            int leader = deaf.awaitSettledLeader("five servers booted");
            for (int other : deaf.allBut(leader)) {
                deaf.network().cut(other, leader);
            }
            deaf.runFor(5_000);
            deaf.network().heal();
            deaf.awaitLeader("the leader's incoming links were repaired");
            requireLastingLeader(deaf);
        });
    }

    @Test
    @Check(
            id = "C5",
            title = "The majority's side of a partition elects a leader, and the healed cluster has one",
            points = 4,
            schedules = 15,
            feedback = Feedback.TRACE,
            keeps = "the only scripted split in which a follower stays with the old leader")
    void partition(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).boot();
            RandomStream random = schedule.stream("side");
            int leader = cluster.awaitSettledLeader("five servers booted");
            int companion = cluster.allBut(leader)[random.nextInt(4)];
            cluster.network().split(leader, companion);
            cluster.awaitLeader("the cluster was split, on the side of three", cluster.allBut(leader, companion));
            cluster.runFor(random.nextLong(0, 3_000));
            cluster.network().heal();
            cluster.awaitLeader("the partition healed");
            requireLastingLeader(cluster);
        });
    }

    @Test
    @Check(
            id = "C6",
            title = "Only servers with an up-to-date log become leader, and one of them does",
            points = 3,
            schedules = 40,
            feedback = Feedback.TRACE,
            keeps = "the only test in which real candidates carry real logs; A1 and A3 see one side each")
    void logs(RaftSolution solution, Schedules schedules) {
        List<long[][]> known = List.of(
                new long[][] {{1, 1, 1, 3}, {1, 1, 4}, {1, 5}},
                new long[][] {{5, 5}, {1, 1, 1, 1, 1, 1, 1, 4}, {1, 4}},
                new long[][] {{1}, {1, 1}, {1, 1, 1}});
        schedules.forEach(schedule -> {
            for (long[][] logs : known) {
                electsTwice(new RaftCluster(solution, 3, schedule), logs);
            }
            RandomStream random = schedule.stream("logs");
            long[][] logs = new long[5][];
            for (int id = 0; id < 5; id++) {
                logs[id] = new long[random.nextInt(6)];
                long term = 1;
                for (int i = 0; i < logs[id].length; i++) {
                    term += random.nextInt(2);
                    logs[id][i] = term;
                }
            }
            electsTwice(new RaftCluster(solution, 5, schedule), logs);
        });
    }

    /** A cluster that holds one election after another has a leader again and again, but has not recovered. */
    private static void requireLastingLeader(RaftCluster cluster) {
        cluster.runFor(2_000); // A server that was cut off may still start one election.
        cluster.requireCalm(cluster.awaitSettledLeader("all links were repaired"), 2_000);
    }

    private static void electsTwice(RaftCluster cluster, long[][] logs) {
        long highest = Arrays.stream(logs).flatMapToLong(Arrays::stream).max().orElse(0);
        for (int id = 0; id < logs.length; id++) {
            cluster.disk(id, new HardState(highest, RaftNode.NONE), logs[id]);
        }
        cluster.skipStepDown().boot();
        int leader = cluster.awaitSettledLeader("servers with different logs booted");
        cluster.world().crash(leader);
        cluster.awaitLeader("the leader crashed, among servers with different logs", cluster.allBut(leader));
    }

    /** Draws {@code count} different numbers below {@code bound}. */
    private static int[] draw(RandomStream random, int bound, int count) {
        int[] all = new int[bound];
        Arrays.setAll(all, i -> i);
        for (int i = 0; i < count; i++) {
            int j = i + random.nextInt(bound - i);
            int swap = all[i];
            all[i] = all[j];
            all[j] = swap;
        }
        return Arrays.copyOf(all, count);
    }
}
