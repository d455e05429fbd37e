package dev.assay.labs.paxos.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.Churn;
import dev.assay.labs.paxos.testbed.Election;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.SteadyState;
import dev.assay.labs.paxos.testbed.Steering;
import dev.assay.labs.paxos.testbed.Takeovers;
import dev.assay.labs.paxos.testbed.Workloads;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Small examples of the rules. The handout lists them by step. Each also checks the safety rules on every write. */
@Part(id = "P", title = "Public tests")
final class PaxosTest {
    @Test
    @Check(id = "P1", title = "Three servers apply three commands, and so does a single server", schedules = 3)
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
    @Check(id = "P2", title = "A leader keeps its ballot, and works on several slots at once")
    void steadyState(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            SteadyState steady = new SteadyState(new PaxosCluster(solution, 3, schedule));
            steady.requireFewMessages(10);
            if (schedule.includes("idle messages")) {
                steady.requireFewMessages(0);
            }
            steady.requireQuickDecisions(40);
        });
    }

    @Test
    @Check(id = "P3", title = "The others continue when the leader is cut off, and it catches up later", schedules = 3)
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
    @Check(id = "P4", title = "A new leader keeps a command that was chosen without anybody knowing")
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
    @Check(id = "P5", title = "All servers restart, and old messages arrive again", schedules = 2)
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
    @Check(id = "P6", title = "Slots are discarded when all servers have applied them, and no earlier")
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
    @Check(id = "P7", title = "Three servers survive a short series of random faults", schedules = 8)
    void faults(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            new Churn(cluster, schedule).run(25);
            cluster.awaitRecovery("the faults ended");
        });
    }

    @Test
    @Check(id = "P8", title = "A majority promises one ballot, and its leader stays")
    void election(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            new Election(cluster).awaitPromises("the servers booted").requireSameLeader();
        });
    }

    @Test
    @Check(id = "P9", title = "Lost campaigns are repeated, and old ones do not lower a promise")
    void lostCampaigns(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            for (int id : cluster.everybody()) {
                cluster.network().isolate(id);
            }
            cluster.world().runFor(2_000);
            cluster.network().heal();
            new Election(cluster).awaitPromises("all campaigns were lost for 2 s");
            for (int id : cluster.everybody()) {
                steering.repeatAll(id);
            }
        });
    }

    @Test
    @Check(id = "P10", title = "Five servers apply many commands at once, whatever their text")
    void manyCommands(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
            cluster.awaitAgreement("the servers booted");
            cluster.awaitAgreement("the servers booted", Workloads.awkwardCommands(), cluster.everybody());
        });
    }

    @Test
    @Check(id = "P11", title = "Two of four servers choose nothing, even if their messages arrive twice")
    void halfIsNoMajority(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 4, schedule);
            Steering steering = new Steering(cluster);
            cluster.awaitAgreement("the servers booted");
            int leader = cluster.presumedLeader();
            cluster.partition(leader, (leader + 1) % 4);
            cluster.submit(leader, cluster.newCommand());
            cluster.world().runFor(60);
            steering.repeatAll(leader); // The safety rules fail the test if the leader applies the command.
        });
    }

    @Test
    @Check(id = "P12", title = "A follower misses 100 slots, and catches up without a new command")
    void catchUp(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            cluster.awaitAgreement("the servers booted");
            int absent = (cluster.presumedLeader() + 1) % 3;
            cluster.world().holdTimers(absent); // so that it returns without having campaigned
            cluster.partition(absent);
            Workloads.awaitSlots(cluster, "a follower was cut off", 100, cluster.allBut(absent));
            cluster.network().heal();
            cluster.world().runFor(600);
            cluster.awaitRecovery("a follower was connected again");
        });
    }

    @Test
    @Check(id = "P13", title = "A proposal is lost, and later the answers to another one")
    void lostMessages(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            cluster.awaitAgreement("the servers booted");
            for (boolean losesAnswers : List.of(false, true)) {
                int leader = cluster.presumedLeader();
                for (int follower : cluster.allBut(leader)) {
                    cluster.network().cut(losesAnswers ? follower : leader, losesAnswers ? leader : follower);
                }
                cluster.submit(leader, cluster.newCommand());
                cluster.world().runFor(30);
                cluster.awaitRecovery("messages were lost for 30 ms");
            }
        });
    }

    @Test
    @Check(id = "P14", title = "Of two votes for one slot, a new leader recovers the one with the higher ballot")
    void higherVote(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int first : List.of(0, 2)) {
                for (int third : List.of(first, 1)) {
                    PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
                    Steering steering = new Steering(cluster);
                    // Only the first leader votes for c1. The second leader and S1 then choose c2 for the same slot.
                    steering.campaign(first, 1).reachOnly().propose();
                    steering.campaign(2 - first, 1).reachOnly(1).loseAnswers().propose();
                    int supporter = third == 1 ? first : 1;
                    steering.campaign(third, supporter).reachOnly(supporter).propose();
                    cluster.awaitRecovery("two leaders left different votes");
                }
            }
        });
    }

    @Test
    @Check(id = "P15", title = "A new leader fills a hole with a no-op, and the next leader keeps that no-op")
    void hole(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster).campaign(0, 1).reachOnly();
            cluster.world().holdTimers(0); // so that the lost proposal is not sent again
            steering.propose().reachOnly(1).propose();
            steering.campaign(2, 1);
            cluster.world().releaseTimers(1);
            cluster.awaitAgreement("a leader left a hole in the log", cluster.newCommands(2), 1, 2);
            steering.campaign(0, 1).reachOnly(1).propose();
            cluster.awaitRecovery("the first leader was connected again");
        });
    }

    @Test
    @Check(id = "P16", title = "A command that is chosen for two slots stays in both")
    void commandInTwoSlots(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            String retried = cluster.newCommand();
            steering.campaign(0, 1).reachOnly(1).loseAnswers().propose(retried).propose(retried);
            steering.campaign(2, 1).reachOnly(1).propose();
            cluster.awaitRecovery("a client offered one command twice");
        });
    }

    @Test
    @Check(id = "P17", title = "A server whose vote has lost applies the chosen command instead")
    void losingVote(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1).reachOnly().propose();
            steering.campaign(2, 1).reachOnly(1).propose();
            cluster.awaitRecovery("a command lost its slot to another");
        });
    }

    @Test
    @Check(id = "P18", title = "Repeated promises, and promises for an earlier ballot, do not make a majority")
    void oldPromises(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 4, schedule);
            Steering steering = new Steering(cluster);
            // Each campaign reaches only one other server, so S0 must not propose anything.
            steering.campaign(0, 1).reachOnly().repeatAll(0).propose();
            steering.campaign(0, 2).reachOnly().repeatAll(0).propose();
            cluster.awaitRecovery("old promises arrived");
        });
    }

    @Test
    @Check(id = "P19", title = "An acknowledgement from an earlier ballot does not count")
    void oldAcknowledgements(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 4, schedule);
            Steering steering = new Steering(cluster);
            // S1 votes for c1 in the first ballot of S0, and S2 in its second. Neither ballot has a majority.
            steering.campaign(0, 1, 2).reachOnly(1).propose();
            steering.campaign(3, 1, 2).reachOnly();
            steering.campaign(0, 2, 3).reachOnly(2).propose().repeatEarlierBallots();
            cluster.awaitRecovery("old acknowledgements arrived");
        });
    }

    @Test
    @Check(id = "P20", title = "A server promises a higher ballot before it votes, and refuses a lower one")
    void otherBallots(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster).campaign(0, 1).reachOnly(1);
            cluster.world().holdTimers(0); // so that a proposal is the first message that S2 gets
            steering.reachOnly(1, 2).propose();
            // S0 misses the next campaign, and proposes another command in its outdated ballot.
            steering.campaign(2, 1).reachOnly(1);
            cluster.partition(0, 1);
            cluster.submit(0, cluster.newCommand());
            cluster.world().runFor(50);
            cluster.awaitRecovery("an outdated leader proposed a command");
        });
    }

    @Test
    @Check(id = "P21", title = "A candidate whose ballot is too low does not get a promise")
    void lowCampaign(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1).reachOnly(1).propose();
            steering.campaign(1, 0).reachOnly(0);
            // S2 has missed both ballots, and the command.
            steering.campaign(2, 1).reachOnly(1).propose();
            cluster.awaitRecovery("a server campaigned with a low ballot");
        });
    }

    @Test
    @Check(id = "P22", title = "A follower crashes between the write and the answer of a promise, or of a vote")
    void crashInHandler(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean isVote : List.of(false, true)) {
                PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
                Steering steering = new Steering(cluster);
                if (isVote) {
                    steering.campaign(0, 1).reachOnly(1);
                    cluster.world().holdTimers(0); // so that the proposal is the next message
                    cluster.world().runFor(50);
                    cluster.world().crashInNextHandler(1, 1);
                } else {
                    cluster.world().crashInNextHandler(1, 1);
                    steering.campaign(0, 1).reachOnly(1);
                }
                steering.propose();
                cluster.awaitRecovery("a follower crashed inside a handler");
            }
        });
    }

    @Test
    @Check(id = "P23", title = "A restarted server keeps its promise and its votes, and does not lead")
    void stateAfterRestart(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0).reachOnly();
            cluster.restart(0);
            steering.propose(); // S0 has promised its own ballot, but nobody else has.
            steering.campaign(0, 1).reachOnly(1).loseAnswers().propose();
            cluster.restart(1);
            steering.campaign(2, 1).reachOnly(1).propose();
            cluster.restart(1);
            steering.repeatAll(1);
            cluster.awaitRecovery("servers restarted");
        });
    }

    @Test
    @Check(
            id = "P24",
            title = "Leaders replace each other at random, and each reaches only a few servers",
            schedules = 6)
    void takeovers(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            new Takeovers(cluster, schedule).run(7);
            cluster.awaitRecovery("the faults ended");
        });
    }

    @Test
    @Check(id = "P25", title = "The log continues after all slots are discarded, despite old messages and restarts")
    void afterDiscarding(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            cluster.world().runFor(1_500);
            cluster.awaitAgreement("the servers booted");
            cluster.awaitGarbageCollection("all servers applied a command");
            for (int id : cluster.everybody()) {
                steering.repeatAll(id);
            }
            for (int id : cluster.everybody()) {
                cluster.restart(id);
            }
            cluster.awaitRecovery("all servers discarded their logs and restarted");
        });
    }

    @Test
    @Check(id = "P26", title = "A new leader gets a late decision for a slot that it has proposed again")
    void lateDecision(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            // S0 learns that c1 is chosen, but cannot tell anybody.
            steering.campaign(0, 1)
                    .reachOnly(1)
                    .loseAnswers()
                    .propose()
                    .reachOnly()
                    .repeatAll(0);
            steering.campaign(1, 2).reachOnly().repeatAll(1);
            cluster.awaitRecovery("a decision arrived late");
        });
    }

    @Test
    @Check(
            id = "P27",
            title = "A server that leads again has dropped the proposals of its earlier ballot",
            hint = "Clear your open proposals and their answers when a new ballot begins. Other commands may have been"
                    + " chosen for their slots, so propose only what phase one recovers.",
            hintFor = {"recovery", "proposal", "order"})
    void oldProposals(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1, 2).reachOnly().propose().propose();
            // S4 has other commands chosen for both slots. S0 learns only the first, and S1 neither.
            steering.campaign(4, 2, 3).reachOnly(2, 3).propose().reachOnly(0, 2, 3);
            cluster.world().runUntil(() -> cluster.disk(0).applied() > 0, 1_000);
            steering.reachOnly(2, 3).loseAnswers().propose();
            steering.campaign(0, 2, 3).reachOnly(2, 3).propose();
            cluster.world().runFor(300); // long enough to resend open proposals
            cluster.awaitRecovery("a former leader led again");
        });
    }
}
