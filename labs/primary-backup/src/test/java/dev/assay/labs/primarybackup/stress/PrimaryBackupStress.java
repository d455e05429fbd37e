package dev.assay.labs.primarybackup.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.labs.primarybackup.testbed.Churn;
import dev.assay.labs.primarybackup.testbed.ClientBench;
import dev.assay.labs.primarybackup.testbed.FullSystem;
import dev.assay.labs.primarybackup.testbed.LongHistories;
import dev.assay.labs.primarybackup.testbed.LongOutages;
import dev.assay.labs.primarybackup.testbed.Rejoins;
import dev.assay.labs.primarybackup.testbed.ServerBench;
import dev.assay.labs.primarybackup.testbed.SteadyCost;
import dev.assay.labs.primarybackup.testbed.Takeovers;
import dev.assay.labs.primarybackup.testbed.ViewBench;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Swarm;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in each class on its own, and in all of them together. */
@Part(id = Part.STRESS, title = "Stress")
final class PrimaryBackupStress {
    @Test
    @Check(
            id = "X1",
            title = "The view service follows servers that start, slow down and stop at random",
            schedules = 12)
    void viewService(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new ViewBench(solution, schedule).runAtRandom(40));
    }

    @Test
    @Check(id = "X2", title = "The client meets random outages, new primaries and old messages", schedules = 6)
    void client(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new ClientBench(solution, schedule).runAtRandom(20));
    }

    @Test
    @Check(id = "X3", title = "The servers meet random view changes, cut links and old messages", schedules = 60)
    void servers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Churn.runShort(solution, schedule));
    }

    @Test
    @Check(
            id = "X4",
            title = "The servers stay correct in long runs, in which messages overtake each other",
            schedules = 8)
    void serversInLongRuns(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Churn.runLong(solution, schedule));
    }

    @Test
    @Check(id = "X5", title = "Operations are cheap while the view stays the same")
    void cost(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            SteadyCost.require(bench, 100);
            if (schedule.includes("cost after faults")) {
                SteadyCost.requireAfterFaults(bench);
            }
        });
    }

    @Test
    @Check(id = "X6", title = "All your classes together meet a slow network, partitions and crashes", schedules = 2)
    void together(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            FullSystem system = new FullSystem(solution, schedule, 4, 2);
            RandomStream random = schedule.stream("faults");
            LinkOptions links = Swarm.draw(schedule).links().withDuplicates(0, 0);
            // At most two of the four servers have crashed before a round, so there can always be a backup.
            for (int round = 0; round < 3 && system.awaitBackup(); round++) {
                View view = system.view();
                int victim = Draw.oneOf(random, view.primary(), view.backup());
                system.network().options(links);
                switch (schedule.choose(4, "fault", round)) {
                    case 1 -> system.network().isolate(victim);
                    case 2 -> system.network().cut(victim, ViewServiceNode.ID);
                    case 3 -> system.crash(victim);
                    default -> {}
                }
                system.runWorkload(800);
            }
            system.awaitResults();
        });
    }

    @Test
    @Check(id = "X7", title = "Late messages and new requests reach a replaced primary in every order")
    void takeovers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Takeovers.run(solution, schedule));
    }

    @Test
    @Check(
            id = "X8",
            title = "Views change quickly, old messages follow, and idle servers stay cut off",
            schedules = 30)
    void quickViews(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Churn.runQuickViews(solution, schedule));
    }

    @Test
    @Check(id = "X9", title = "A link fails for up to a minute while clients wait")
    void outages(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LongOutages.run(solution, schedule, false));
    }

    @Test
    @Check(id = "X10", title = "A link fails for up to a minute during a state transfer")
    void transferOutages(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LongOutages.run(solution, schedule, true));
    }

    @Test
    @Check(id = "X11", title = "Many clients or views come between a request and its retry")
    void longHistories(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LongHistories.run(solution, schedule));
    }

    @Test
    @Check(id = "X12", title = "The view service meets long silences and many views")
    void longSilences(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LongSilences.run(solution, schedule));
    }

    @Test
    @Check(id = "X13", title = "One client meets long outages and many views")
    void longLivedClient(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new ClientBench(solution, schedule).runLongLife());
    }

    @Test
    @Check(id = "X14", title = "A server with an old state becomes the backup of an empty or small store")
    void rejoins(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Rejoins.run(solution, schedule));
    }
}
