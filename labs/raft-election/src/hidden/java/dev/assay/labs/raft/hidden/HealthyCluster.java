package dev.assay.labs.raft.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.labs.raft.testbed.Repeatability;
import dev.assay.labs.raft.testbed.SteadyState;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Nothing breaks: a leader is found quickly, keeps its office, and does not waste messages. */
@Part(id = "B", title = "Healthy cluster")
final class HealthyCluster {
    @Test
    @Check(id = "B1", title = "Three servers elect one leader and keep it", points = 4, schedules = 15)
    void initialElection(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).requireAnnouncement().boot();
            int leader = cluster.awaitSettledLeader("three servers booted");
            cluster.requireCalm(leader, 2_000);
            Repeatability.require(solution, schedule);
        });
    }

    @Test
    @Check(id = "B2", title = "Clusters of one to seven servers elect a leader", points = 4, schedules = 10)
    void everySize(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {1, 2, 4, 5, 7}) {
                RaftCluster cluster = new RaftCluster(solution, size, schedule).boot();
                int leader = cluster.awaitSettledLeader(size == 1 ? "the only server booted" : "all servers booted");
                cluster.requireCalm(leader, 3_000);
            }
        });
    }

    @Test
    @Check(
            id = "B3",
            title = "An idle minute needs few messages, no disk writes and no new term",
            points = 4,
            schedules = 6)
    void peace(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            SteadyState.require(new RaftCluster(solution, 5, schedule).limitMessages(40).boot());
        });
    }

    @Test
    @Check(
            id = "B4",
            title = "Split votes end, even when all servers start together",
            points = 3,
            schedules = 40,
            keeps = "the only test of servers that start at the same moment; A7 shows only one server's dice")
    void splitVotes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {2, 3, 5}) {
                new RaftCluster(solution, size, schedule)
                        .links(LinkOptions.delay(5_000, 5_000))
                        .boot()
                        .awaitLeader("all servers booted at the same moment");
            }
            RaftCluster survivors =
                    new RaftCluster(solution, 3, schedule).links(LinkOptions.delay(20_000, 20_000)).boot();
            int leader = survivors.awaitSettledLeader("three servers booted");
            survivors.world().crash(leader);
            survivors.awaitLeader("the leader of three crashed", survivors.allBut(leader));
        });
    }

    @Test
    @Check(
            id = "B5",
            title = "Half of all crashed leaders are replaced within two seconds",
            points = 3,
            hint = "Keep election timeouts below one second, and grant votes again once the old leader has been"
                    + " silent for an election timeout.",
            hintFor = "slow",
            keeps = "the only bound on how long a whole cluster is without a leader")
    void timeToLeader(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            long[] waits = new long[101];
            for (int run = 0; run < waits.length; run++) {
                int number = run;
                schedule.trial().runCase(() -> waits[number] = replaceLeader(solution, schedule.part("run", number)));
            }
            Arrays.sort(waits);
            if (waits[50] > 2_000) {
                throw Violation.of(
                        "slow",
                        "Replacing a crashed leader took more than two seconds in at least half of the runs.",
                        "Half of 101 crashed leaders were replaced only after " + waits[50]
                                + " ms or more; 2000 ms is the limit.");
            }
        });
    }

    /** Returns how many milliseconds five servers need to replace a crashed leader. */
    private static long replaceLeader(RaftSolution solution, Schedule schedule) {
        RaftCluster cluster = new RaftCluster(solution, 5, schedule).boot();
        int leader = cluster.awaitSettledLeader("five servers booted");
        long crashed = cluster.world().nowMillis();
        cluster.world().crash(leader);
        cluster.awaitLeader("the leader crashed", cluster.allBut(leader));
        return cluster.world().nowMillis() - crashed;
    }
}
