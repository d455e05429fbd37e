package dev.assay.labs.primarybackup.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.testbed.Churn;
import dev.assay.labs.primarybackup.testbed.FullSystem;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Long runs with random faults. */
@Part(id = "E", title = "Everything together")
final class RandomFaultChecks {
    private static final int SERVERS = 6;

    @Test
    @Check(
            id = "E1",
            title = "Concurrent clients, random view changes, cut links and old messages",
            points = 12,
            schedules = 60,
            keeps = "Finds mistakes in protocols that the scenarios do not anticipate.")
    @AlsoRuns(stress = "PrimaryBackupStress#servers", schedules = 30)
    @AlsoRuns(stress = "PrimaryBackupStress#quickViews", schedules = 50)
    void churnOfThreeServers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Churn.runLong(solution, schedule));
    }

    @Test
    @Check(
            id = "E2",
            title = "Your view service, servers and clients together, while the servers crash one by one",
            points = 6,
            schedules = 10,
            keeps = "The only test in which the three classes of a solution have to work with each other.")
    void serversCrashInTurn(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            FullSystem system = new FullSystem(solution, schedule, SERVERS, 3);
            RandomStream random = schedule.stream("victims");
            system.runWorkload(100);
            for (int running = SERVERS; running > 1; running--) {
                if (!system.awaitBackup()) {
                    return; // A crash coincided with a view change, which no solution can survive.
                }
                View view = system.view();
                system.network().options(LinkOptions.LAN.withLoss(100));
                system.runWorkload(100);
                if (system.view().equals(view)) {
                    system.crash(random.chance(700) ? view.primary() : view.backup());
                }
                system.runWorkload(400);
            }
            if (system.awaitResults()) {
                IntStream.rangeClosed(1, SERVERS).forEach(system::crash);
                system.runWorkload(1_000); // The monitors reject any result that no server has sent.
            }
        });
    }
}
