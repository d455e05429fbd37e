package dev.assay.labs.paxos.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.SteadyState;
import dev.assay.labs.paxos.testbed.Workloads;
import org.junit.jupiter.api.Test;

/** Part A: agreement and its cost when nothing goes wrong. */
@Part(id = "A", title = "No faults")
final class FaultFreeRuns {
    @Test
    @Check(id = "A1", title = "Clusters of 1 to 7 servers apply single and concurrent commands", points = 10)
    void everySizeAgrees(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size = 1; size <= 7; size++) {
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                cluster.awaitAgreement("the servers booted");
                cluster.awaitAgreement("the servers booted", Workloads.awkwardCommands(), cluster.everybody());
                cluster.awaitAgreement("the servers booted");
            }
        });
    }

    @Test
    @Check(id = "A2", title = "A leader runs phase one once, and needs few messages per command", points = 5)
    void stableLeaderIsCheap(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {3, 5}) {
                SteadyState steady = new SteadyState(new PaxosCluster(solution, size, schedule));
                steady.requireFewMessages(0);
                steady.requireFewMessages(100);
                steady.requireFewMessages(0);
            }
            for (int size = 1; size <= 7; size++) {
                if (schedule.includes("steady size", size)) {
                    SteadyState steady = new SteadyState(new PaxosCluster(solution, size, schedule));
                    steady.requireFewMessages(10);
                    if (size == 3) {
                        steady.requireLongRest();
                    }
                }
            }
        });
    }

    @Test
    @Check(id = "A3", title = "Fifty commands at once are applied within 500 ms", points = 3)
    void burstsArePipelined(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {3, 5}) {
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                SteadyState steady = new SteadyState(cluster).withGradedLatency();
                for (int burst = 0; burst < 3; burst++) {
                    steady.requireQuickDecisions(50);
                    cluster.world().runFor(1_130);
                }
            }
            for (int size = 1; size <= 7; size++) {
                if (schedule.includes("steady size", size)) {
                    new SteadyState(new PaxosCluster(solution, size, schedule))
                            .withGradedLatency()
                            .requireQuickDecisions(50);
                }
            }
        });
    }
}
