package dev.assay.labs.paxos.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.Absences;
import dev.assay.labs.paxos.testbed.Churn;
import dev.assay.labs.paxos.testbed.Depositions;
import dev.assay.labs.paxos.testbed.Failovers;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.Start;
import dev.assay.labs.paxos.testbed.SteadyState;
import dev.assay.labs.paxos.testbed.Steering;
import dev.assay.labs.paxos.testbed.Takeovers;
import dev.assay.labs.paxos.testbed.Workloads;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Trial;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes, in clusters of every size. */
@Part(id = Part.STRESS, title = "Stress")
final class PaxosStress {
    @Test
    @Check(id = "X1", title = "Leaders replace each other, and each reaches only a few servers", schedules = 25)
    void takeovers(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, Math.max(2, size(schedule)), schedule);
            Start.draw(schedule).reach(cluster);
            new Takeovers(cluster, schedule).run(7);
            cluster.awaitRecovery("the faults ended");
        });
    }

    @Test
    @Check(id = "X2", title = "A fault follows every few promises and votes", schedules = 8)
    void churn(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, size(schedule), schedule);
            Start.draw(schedule).reach(cluster);
            new Churn(cluster, schedule).run(40);
            cluster.awaitRecovery("the faults ended");
        });
    }

    @Test
    @Check(id = "X3", title = "Links are slow, lossy or cut in one direction, and servers crash", schedules = 3)
    void swarm(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, size(schedule), schedule);
            Start.draw(schedule).reach(cluster);
            Workloads.runSwarm(cluster, schedule);
            recover(cluster);
        });
    }

    @Test
    @Check(
            id = "X4",
            title = "A cluster handles any command within the limits, and continues without any one server",
            schedules = 2)
    void limits(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workload");
            PaxosCluster cluster = new PaxosCluster(solution, size(schedule), schedule);
            SteadyState steady = new SteadyState(cluster);
            steady.requireFewMessages(random.nextInt(60));
            steady.requireQuickDecisions(Draw.oneOf(random, 2, 30, 50));
            cluster.awaitAgreement("the servers booted", Workloads.awkwardCommands(), cluster.everybody());
            if (cluster.size() >= 3) {
                Start.draw(schedule).reach(cluster);
                int absent = random.chance(500) ? cluster.presumedLeader() : random.nextInt(cluster.size());
                cluster.world().crash(absent);
                Workloads.awaitSlots(
                        cluster, "a server crashed", Draw.oneOf(random, 1, 150, 250), cluster.allBut(absent));
            }
            recover(cluster);
        });
    }

    private static int size(Schedule schedule) {
        return Draw.oneOf(schedule.stream("size"), 1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7);
    }

    private static void recover(PaxosCluster cluster) {
        cluster.awaitRecovery("the faults ended");
        cluster.awaitGarbageCollection("the faults ended");
    }

    @Test
    @Check(id = "X5", title = "A client retries, so one command has votes in two slots", schedules = 3)
    void retries(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            List<Integer> ids = Draw.shuffled(schedule.stream("roles"), List.of(0, 1, 2));
            int witness = ids.get(1);
            String retried = cluster.newCommand();
            cluster.world().bootAll();
            steering.campaign(ids.getFirst(), witness).reachOnly().propose(retried);
            steering.campaign(ids.getLast(), witness).reachOnly().propose();
            steering.reachOnly(witness).propose(retried);
            steering.campaign(ids.getFirst(), witness).reachOnly(witness).propose();
            cluster.awaitRecovery("the faults ended");

            // A leader that sends its open slots together never gets into the situation above, but into this one.
            PaxosCluster unanswered = new PaxosCluster(solution, 3, schedule);
            String repeated = unanswered.newCommand();
            Steering leaders = new Steering(unanswered);
            leaders.campaign(ids.getFirst(), witness).reachOnly(witness).loseAnswers();
            leaders.propose(repeated).propose().propose(repeated);
            leaders.campaign(ids.getLast(), witness).reachOnly(witness).propose();
            unanswered.awaitRecovery("the faults ended");

            // A leader that also skips the commands of its open slots can avoid both situations.
            if (schedule.includes("more retries")) {
                retryAfterDecision(new PaxosCluster(solution, 3, schedule), ids.getFirst(), witness, ids.getLast());
                retryBehindHole(new PaxosCluster(solution, 3, schedule), ids.getFirst(), witness, ids.getLast());
            }
        });
    }

    /** The successor's timers are delayed, so that no resend replaces the first vote, however short its interval is. */
    private static void retryBehindHole(PaxosCluster cluster, int leader, int witness, int successor) {
        String retried = cluster.newCommand();
        Steering steering = new Steering(cluster);
        steering.campaign(leader, witness).reachOnly().propose(retried);
        steering.campaign(successor, witness).reachOnly().propose();
        cluster.world().holdTimers(successor);
        steering.reachOnly(witness).propose(retried);
        steering.campaign(leader, witness).reachOnly(witness).propose();
        cluster.awaitRecovery("the faults ended");
    }

    /** A late retry gets a second slot after the first is applied. The leader's decision is lost. */
    private static void retryAfterDecision(PaxosCluster cluster, int leader, int witness, int successor) {
        String retried = cluster.newCommand();
        Steering steering = new Steering(cluster).campaign(leader, witness).reachOnly(witness);
        steering.loseAnswers().propose(retried).reachOnly().repeatAll(leader);
        cluster.world().runUntil(() -> cluster.disk(leader).applied() > 0, 300);
        steering.reachOnly().reachOnly(witness).loseAnswers().propose(retried);
        // A design that ignores this retry may still accept one for a command that it has recovered.
        steering.campaign(successor, witness).reachOnly(witness).loseAnswers().propose(retried);
        steering.campaign(witness, successor).reachOnly(successor).propose();
        // The first leader recovers a command that it has already applied in another slot.
        steering.campaign(leader, witness).reachOnly(witness).propose();
        cluster.awaitRecovery("the faults ended");
    }

    @Test
    @Check(id = "X6", title = "Two leaders or candidates are overtaken by a server that then fails", schedules = 2)
    void depositions(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Depositions.sweep(solution, schedule));
    }

    @Test
    @Check(id = "X7", title = "Two servers miss hundreds of slots, and are then needed for a majority")
    void backlog(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int slots = schedule.size("slots", 520);
            Trial trial = schedule.trial();
            trial.runCase(() -> new Absences(new PaxosCluster(solution, 5, schedule), schedule).runBacklog(slots));
            for (boolean isReplaced : List.of(false, true)) {
                trial.runCase(() -> new Absences(new PaxosCluster(solution, 3, schedule), schedule)
                        .runOpenSlots(slots / 2, isReplaced));
            }
            trial.runCase(() -> {
                if (schedule.includes("far behind")) {
                    new Absences(new PaxosCluster(solution, 3, schedule), schedule)
                            .runFarBehind(schedule.size("missed slots", 1_100));
                }
            });
            for (int messages : List.of(1, 2)) {
                for (boolean reachesBoth : List.of(false, true)) {
                    String label = reachesBoth ? "report beside another" : "only report";
                    trial.runCase(() -> {
                        if (schedule.includes(label, messages)) {
                            Schedule part = schedule.part(label, messages);
                            new Absences(new PaxosCluster(solution, 5, part), part, Start.draw(part))
                                    .runInterruptedReport(
                                            part.size("reported slots", 140 / messages), messages, reachesBoth);
                        }
                    });
                }
            }
        });
    }

    @Test
    @Check(id = "X8", title = "After a few faults, only a bare majority is left", schedules = 8)
    @GradedIn(part = "D")
    @GradedIn(part = "E", others = true)
    void bareMajority(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("majority");
            PaxosCluster cluster = new PaxosCluster(solution, Draw.oneOf(random, 3, 3, 3, 4, 5), schedule);
            Start.draw(schedule).reach(cluster);
            if (random.chance(300)) {
                new Churn(cluster, schedule).run(4 + random.nextInt(8));
            } else {
                new Takeovers(cluster, schedule).run(2 + random.nextInt(3));
            }
            cluster.awaitBareMajority(BareMajority.draw(random, cluster.size()));
            recover(cluster);

            PaxosCluster interrupted = new PaxosCluster(solution, 3, schedule.part("absence"));
            new Absences(interrupted, schedule, Start.draw(schedule)).runShort();
            interrupted.awaitGarbageCollection("the faults ended");
        });
    }

    @Test
    @Check(id = "X9", title = "A cluster recovers from interrupted catch-ups and from long outages")
    @GradedIn(part = "D")
    @GradedIn(part = "E", others = true)
    void outages(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Absences.sweepCatchUp(solution, schedule);
            new Absences(new PaxosCluster(solution, 3, schedule), schedule, Start.draw(schedule)).runBusy();
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            new Absences(cluster, schedule).runLong();
            cluster.awaitGarbageCollection("the faults ended");
            SteadyState steady = new SteadyState(cluster, "the faults ended");
            steady.requireFewMessages(2);
            steady.requireQuickDecisions(50);
        });
    }

    @Test
    @Check(id = "X10", title = "A leader stays, fails or returns while the logs have gaps and backlogs")
    @GradedIn(part = "D")
    @GradedIn(part = "E", others = true)
    void failovers(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Failovers.sweep(solution, schedule);
            Failovers.runLongLife(solution, schedule);
        });
    }
}
