package dev.assay.labs.paxos.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.Start;
import dev.assay.labs.paxos.testbed.Steering;
import dev.assay.labs.paxos.testbed.Workloads;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Part B: partitions, and messages that are lost or arrive late. No server restarts. */
@Part(id = "B", title = "Partitions")
final class NetworkFaultRuns {
    private static final int MAX_MESSAGE_KINDS = 8;

    @Test
    @Check(
            id = "B1",
            title = "A majority makes progress, and a minority or one half does not",
            points = 5,
            schedules = 2,
            keeps = "It is the only test of progress in every majority of a partitioned cluster.")
    void onlyMajoritiesDecide(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {5, 4, 2}) {
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                cluster.awaitAgreement("the servers booted");
                Start.draw(schedule.part("partition", size)).reach(cluster);
                int leader = cluster.presumedLeader();
                cluster.partition(neighbours(cluster, leader, size / 2));
                for (int tick = 0; tick < 6; tick++) {
                    IntStream.range(0, size).forEach(id -> cluster.submit(id, cluster.newCommand()));
                    cluster.world().runFor(300);
                }
                for (int shift = 1; shift <= size; shift++) {
                    int[] majority = neighbours(cluster, leader + shift, size / 2 + 1);
                    cluster.partition(majority);
                    cluster.awaitAgreement("the network was partitioned", majority);
                }
                cluster.awaitRecovery("a partition healed");
            }
        });
    }

    private static int[] neighbours(PaxosCluster cluster, int first, int count) {
        return IntStream.range(first, first + count)
                .map(id -> id % cluster.size())
                .toArray();
    }

    @Test
    @Check(
            id = "B2",
            title = "A new leader fills the holes in the log",
            points = 4,
            schedules = 8,
            keeps = "Random faults rarely leave holes, so they find these bugs only under some seeds.")
    void holesAreFilled(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("holes");
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster).campaign(0, 1, 2).reachOnly(1, 2);
            for (int applied = random.nextInt(3); applied > 0; applied--) {
                steering.propose();
            }
            if (random.chance(700)) {
                cluster.world().holdTimers(0); // so that lost proposals are not sent again
            }
            for (int gaps = 1 + random.nextInt(2); gaps > 0; gaps--) {
                steering.reachOnly();
                for (int lost = 1 + random.nextInt(2); lost > 0; lost--) {
                    steering.propose();
                }
                steering.reachOnly(1 + random.nextInt(2)).propose();
            }
            cluster.partition(0);
            cluster.world().releaseTimers(1);
            cluster.world().releaseTimers(2);
            cluster.awaitAgreement("a leader left holes in the log", cluster.newCommands(1 + random.nextInt(6)), 1, 2);
            // The old leader still has its own votes where the others have chosen no-ops.
            steering.campaign(0, 1).reachOnly(1).propose();
            cluster.awaitRecovery("the old leader was connected again");
        });
    }

    @Test
    @Check(
            id = "B3",
            title = "Votes are counted once, and only in their own ballot",
            points = 3,
            schedules = 3,
            keeps = "Random faults rarely bring an old acknowledgement to the right leader.")
    void oldVotesDoNotCount(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1, 2).reachOnly(1).propose().repeatAll(0);
            steering.campaign(3, 2, 4).reachOnly();
            steering.campaign(0, 2, 4).reachOnly(2).propose().repeatEarlierBallots();
            steering.repeatAll(0).propose();
            cluster.awaitRecovery("old acknowledgements arrived");

            decisionsMeetLosingVotes(solution, schedule, false);
            decisionsMeetLosingVotes(solution, schedule, true);
            oldLeaderResumes(new PaxosCluster(solution, 5, schedule));
        });
    }

    /** S0 resumes after the others have overruled its proposal. It reaches its only voter, and a server that knows. */
    private static void oldLeaderResumes(PaxosCluster cluster) {
        Steering steering = new Steering(cluster);
        steering.campaign(0, 1, 2).reachOnly(1).propose();
        steering.campaign(4, 2, 3).reachOnly(2, 3).propose();
        cluster.world().runFor(300);
        cluster.partition(0, 1, 2);
        steering.repeatEarlierBallots(); // so that S0 has recently heard from a majority
        Steering.runOnlyTimersOf(cluster, 0);
        cluster.world().runFor(300);
        cluster.awaitRecovery("a leader resumed whose proposal had been overruled");
    }

    /**
     * S0 and S1 vote for a command, and the others choose another one for that slot. Then only one kind of message from
     * the deciding ballot arrives, with one run for each kind. That ballot shares its round or its server with the
     * losing one.
     */
    private static void decisionsMeetLosingVotes(
            PaxosSolution solution, Schedule schedule, boolean firstLeaderReturns) {
        boolean hasKind = true;
        for (int kind = 0; hasKind && kind < MAX_MESSAGE_KINDS; kind++) {
            PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1, 2).reachOnly(1).propose();
            steering.campaign(4, 2, 3).reachOnly(2, 3);
            if (firstLeaderReturns) {
                steering.loseAnswers().propose().campaign(0, 2, 3).reachOnly(2, 3);
            }
            steering.propose();
            cluster.world().runFor(300); // some designs announce decisions with the next heartbeat
            cluster.partition(0, 1);
            hasKind = false;
            if (!firstLeaderReturns) {
                // S0 may learn the decision while it still believes that it leads, and pass it on to S1.
                hasKind = steering.repeatOneKind(0, kind);
                Steering.runOnlyTimersOf(cluster, 0);
                cluster.world().runFor(300);
            }
            hasKind |= steering.repeatOneKind(1, kind);
            cluster.awaitRecovery("a decision reached servers that had voted for another command");
        }
    }

    @Test
    @Check(
            id = "B4",
            title = "A server that has missed 200 slots catches up, as a follower or as the leader",
            points = 4)
    @AlsoRuns(stress = "PaxosStress#backlog", schedules = 1)
    void longAbsenceIsRepaired(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1, 2).reachOnly(1, 2).propose();
            // The timers of S2 stay delayed, so it returns without having campaigned.
            cluster.world().releaseTimers(1);
            cluster.partition(2);
            Workloads.awaitSlots(cluster, "a follower was cut off", 200, 0, 1);
            cluster.network().heal();
            cluster.world().runFor(300);
            cluster.awaitRecovery("a follower missed many slots");

            int absent = (cluster.presumedLeader() + 1) % 3;
            int helper = (absent + 1) % 3;
            cluster.partition(absent);
            Workloads.awaitSlots(cluster, "a follower was cut off", 200, cluster.allBut(absent));
            // After this silence, its first campaign succeeds before it can catch up in the background.
            IntStream.of(cluster.everybody()).forEach(cluster.world()::holdTimers);
            cluster.world().runFor(1_200);
            steering.campaign(absent, helper);
            cluster.world().runFor(300);
            cluster.world().releaseTimers(helper);
            cluster.awaitCatchUp("a server that had missed many slots campaigned", absent, helper);
            cluster.awaitAgreement("a server that had missed many slots campaigned", absent, helper);

            manySlotsAreChosenUnnoticed(new PaxosCluster(solution, 3, schedule));
        });
    }

    /** No server has applied the missed slots, so the new leader can find them only in the votes of one promise. */
    private static void manySlotsAreChosenUnnoticed(PaxosCluster cluster) {
        Steering steering = new Steering(cluster).campaign(0, 1).reachOnly(1).loseAnswers();
        cluster.newCommands(200).forEach(command -> cluster.submit(0, command));
        steering.propose().campaign(2, 1).reachOnly(1).propose();
        cluster.awaitRecovery("a leader left many slots that were chosen but not applied");
    }

    @Test
    @Check(
            id = "B5",
            title = "The cluster recovers from lost messages in every phase",
            points = 3,
            keeps = "It loses each kind of message on purpose, under a leader that stays.")
    @AlsoRuns(stress = "PaxosStress#depositions", schedules = 2)
    void lostMessagesAreRepeated(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            loseEverything(cluster, 20_000);
            cluster.awaitRecovery("all campaigns were lost for a while");
            for (int delayMillis = 0; delayMillis <= 30; delayMillis += 2) {
                Start.draw(schedule.part("loss", delayMillis)).reach(cluster);
                cluster.submit(cluster.presumedLeader(), cluster.newCommand());
                cluster.world().runFor(delayMillis);
                loseEverything(cluster, delayMillis % 4 == 0 ? 30 : 130);
                cluster.awaitRecovery("messages were lost for a moment");
            }
            commandLosesItsSlot(new PaxosCluster(solution, 3, schedule));

            PaxosCluster unanswered = new PaxosCluster(solution, 3, schedule);
            new Steering(unanswered)
                    .campaign(0, 1, 2)
                    .reachOnly(1, 2)
                    .loseAnswers()
                    .propose();
            unanswered.awaitRecovery("all acknowledgements of a proposal were lost");
        });
    }

    /** A client waits for a command that a leader has proposed in vain, and the same server leads again. */
    private static void commandLosesItsSlot(PaxosCluster cluster) {
        Steering steering = new Steering(cluster);
        steering.campaign(0, 1).reachOnly().propose();
        steering.campaign(2, 1).reachOnly(1).propose();
        steering.campaign(0, 1).reachOnly(1, 2);
        cluster.world().runFor(300);
        cluster.awaitRecovery("a command lost its slot to another");
    }

    private static void loseEverything(PaxosCluster cluster, long millis) {
        IntStream.of(cluster.everybody()).forEach(cluster.network()::isolate);
        cluster.world().runFor(millis);
    }

    @Test
    @Check(
            id = "B6",
            title = "Promises are counted once, and only in their own ballot",
            points = 3,
            schedules = 3,
            keeps = "It reaches late promises under every seed, and without restarts.")
    void oldPromisesDoNotCount(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
            Steering steering = new Steering(cluster);
            for (int supporter = 1; supporter <= 2; supporter++) {
                steering.campaign(0, supporter).reachOnly().repeatAll(0).propose();
            }
            steering.campaign(0, 1, 2).reachOnly().propose();
            steering.campaign(3, 2, 4).reachOnly(2, 4).loseAnswers().propose();
            steering.campaign(0, 1).reachOnly().repeatAll(0).propose();
            cluster.awaitRecovery("old promises arrived");
            if (schedule.includes("refused campaign")) {
                campaignIsRefused(new PaxosCluster(solution, 5, schedule));
            }
        });
    }

    /** S4 has missed a command and two ballots. Its first ballot lies between them, so S2 must refuse it. */
    private static void campaignIsRefused(PaxosCluster cluster) {
        Steering steering = new Steering(cluster);
        steering.campaign(0, 1, 2).reachOnly(1, 2).propose();
        steering.campaign(1, 0, 2).reachOnly(0, 2);
        steering.campaign(4, 2, 3).reachOnly(2, 3).propose();
        cluster.awaitRecovery("a server campaigned with a low ballot");
    }

    @Test
    @Check(
            id = "B7",
            title = "A new leader recovers the vote with the highest ballot",
            points = 4,
            schedules = 3,
            keeps = "Random faults rarely leave three competing votes in one slot.")
    void highestVoteWins(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // S0 and S1 vote for one command. Then the others choose another, and S2 is the only witness that is asked.
            for (int[] quorum : new int[][] {{0, 1, 2}, {1, 0, 2}, {2, 0, 1}}) {
                PaxosCluster cluster = new PaxosCluster(solution, 5, schedule);
                Steering steering = new Steering(cluster);
                steering.campaign(0, 1, 2).reachOnly(1).propose();
                steering.campaign(4, 2, 3).reachOnly(2, 3).loseAnswers().propose();
                steering.campaign(quorum[0], quorum[1], quorum[2]).reachOnly(quorum[1], quorum[2]);
                steering.propose().repeatAll(2);
                cluster.awaitRecovery("leaders left competing votes");
            }
        });
    }
}
