package dev.assay.labs.paxos.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.Churn;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.SteadyState;
import dev.assay.labs.paxos.testbed.Steering;
import org.junit.jupiter.api.Test;

/** Tests to work with, in a sensible order. Every one of them also checks the safety rules on each write. */
@Part(id = "P", title = "Public tests")
final class PaxosTest {
    @Test
    @Check(
            id = "P1",
            title = "Three servers apply three commands, and so does a single server",
            schedules = 3,
            hint = "Run phase one after a timeout, propose each command in the next slot, and tell the others what is"
                    + " chosen. A server's own promise and vote count towards the majority.")
    void agrees(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {3, 1}) {
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                for (int i = 0; i < 3; i++) {
                    cluster.awaitAgreement("the servers booted");
                }
            }
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "A leader keeps its ballot, and works on several slots at once",
            hint = "Run phase one once for all slots, and send heartbeats so that followers do not time out.")
    void steadyState(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            SteadyState steady = new SteadyState(new PaxosCluster(solution, 3, schedule));
            steady.requireFewMessages(10);
            steady.requireQuickDecisions(40);
        });
    }

    @Test
    @Check(
            id = "P3",
            title = "The others continue when the leader is cut off, and it catches up later",
            schedules = 3,
            hint = "A server that has missed decisions must get them even if no new command arrives.")
    void leaderIsCutOff(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            cluster.awaitAgreement("the servers booted");
            int leader = cluster.presumedLeader();
            cluster.partition(leader);
            cluster.awaitAgreement("the leader was cut off", cluster.allBut(leader));
            cluster.awaitRecovery("the old leader was connected again");
        });
    }

    @Test
    @Check(
            id = "P4",
            title = "A new leader keeps a command that was chosen without anybody knowing",
            hint = "A promise must report the server's votes. Propose those commands again before any new ones.")
    void takeover(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1).reachOnly(1).loseAnswers().propose();
            steering.campaign(2, 1).reachOnly(1).propose();
            cluster.awaitRecovery("the leader changed");
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "All servers restart, and old messages arrive again",
            schedules = 2,
            hint = "After a restart, continue from the promise, the votes and the applied slot on the disk.")
    void restarts(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            for (int round = 0; round < 2; round++) {
                cluster.awaitAgreement("the servers booted");
                for (int id : cluster.everybody()) {
                    cluster.restart(id);
                    steering.repeatAll(id);
                }
            }
            cluster.awaitRecovery("all servers restarted");
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "Slots are discarded when all servers have applied them, and no earlier",
            hint = "Collect the applied slot of every server, and tell all servers the minimum.")
    void garbageCollection(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            cluster.world().crash(2);
            cluster.awaitAgreement("one of three servers crashed", 0, 1);
            cluster.world().runFor(1_000);
            cluster.awaitRecovery("a crashed server booted again");
            cluster.awaitGarbageCollection("a crashed server booted again");
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "Three servers survive a short series of random faults",
            schedules = 8,
            hint = "Replay the trace, and look for the first write that surprises you.")
    void faults(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            new Churn(cluster, schedule).run(25);
            cluster.awaitRecovery("the faults ended");
        });
    }
}
