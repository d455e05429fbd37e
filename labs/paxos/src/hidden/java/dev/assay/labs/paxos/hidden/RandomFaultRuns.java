package dev.assay.labs.paxos.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Explore;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.Churn;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.Start;
import dev.assay.labs.paxos.testbed.Takeovers;
import dev.assay.labs.paxos.testbed.Workloads;
import dev.assay.simulator.Schedule;
import org.junit.jupiter.api.Test;

/** Part E: random combinations of all faults. */
@Part(id = "E", title = "Everything at once")
final class RandomFaultRuns {
    private static final int CHURN_STEPS = 40;

    @Test
    @Check(
            id = "E1",
            title = "Three servers survive a fault after every few promises and votes",
            points = 10,
            schedules = 70,
            keeps = "It searches for bugs in designs that the scripted scenarios do not foresee.")
    void churnOfThree(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> churn(new PaxosCluster(solution, 3, schedule), schedule));
    }

    @Test
    @Check(
            id = "E2",
            title = "Five servers survive a fault after every few promises and votes",
            points = 8,
            schedules = 20,
            keeps = "Some counting bugs are harmless with three servers.")
    void churnOfFive(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> churn(new PaxosCluster(solution, 5, schedule), schedule));
    }

    private static void churn(PaxosCluster cluster, Schedule schedule) {
        Start.draw(schedule).reach(cluster);
        new Churn(cluster, schedule).run(CHURN_STEPS);
        cluster.awaitRecovery("the faults ended");
    }

    @Test
    @Check(
            id = "E3",
            title = "Long delays, one-way cuts and reordered events do no harm",
            points = 4,
            keeps = "It is the only test with delays of seconds and with other orders of events than that of time.")
    @Explore(timed = 8, walk = 4, pct = 4)
    @AlsoRuns(stress = "PaxosStress#bareMajority", schedules = 16)
    @AlsoRuns(stress = "PaxosStress#outages", schedules = 1)
    @AlsoRuns(stress = "PaxosStress#failovers", schedules = 1)
    void swarmOfFaults(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster =
                    new PaxosCluster(solution, 2 + schedule.stream("size").nextInt(4), schedule);
            Start.draw(schedule).reach(cluster);
            Workloads.runSwarm(cluster, schedule);
            cluster.awaitRecovery("the faults ended");
            if (!schedule.isRevised("garbage in part D")) {
                cluster.awaitGarbageCollection("the faults ended");
            }
        });
    }

    @Test
    @Check(
            id = "E4",
            title = "Many leaders in a row leave competing votes, and old messages return",
            points = 8,
            schedules = 140,
            keeps = "It reaches long histories of ballots in one slot, which churn rarely does.")
    @AlsoRuns(stress = "PaxosStress#takeovers", schedules = 25)
    @AlsoRuns(stress = "PaxosStress#churn", schedules = 6)
    @AlsoRuns(stress = "PaxosStress#retries", schedules = 3)
    void manyTakeovers(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster =
                    new PaxosCluster(solution, 3 + schedule.stream("size").nextInt(3), schedule);
            Start.draw(schedule).reach(cluster);
            new Takeovers(cluster, schedule).run(7);
            cluster.awaitRecovery("the faults ended");
        });
    }
}
