package dev.assay.labs.primarybackup.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.testbed.ClientBench;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The client against a scripted view service and scripted servers. */
@Part(id = "D", title = "Client")
final class ClientRetryChecks {
    @Test
    @Check(
            id = "D1",
            title = "The client completes operations promptly, although old replies and views arrive",
            points = 4,
            keeps = "The points for a client that works but retries at the wrong pace.")
    void oldRepliesAndViews(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClientBench bench = new ClientBench(solution, schedule).begin().runFor(200);
            bench.changePrimary(true).requireRememberedView(100);
            for (boolean refuses : List.of(true, false, true)) {
                int beforeThisView = bench.messageCount();
                bench.changePrimary(refuses).begin().awaitResult();
                bench.repeatMessages().runFor(1_100).begin().repeatMessages();
                bench.requireRememberedView(10);
                bench.repeatMessages(beforeThisView).begin().awaitResult();
            }
        });
    }

    @Test
    @Check(
            id = "D2",
            title = "The client keeps retrying through silence and refusals, at a moderate pace",
            points = 5,
            schedules = 8)
    @AlsoRuns(stress = "PrimaryBackupStress#client", schedules = 4)
    @AlsoRuns(stress = "PrimaryBackupStress#longLivedClient", schedules = 2)
    void silenceAndRefusals(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClientBench bench = new ClientBench(solution, schedule).begin();
            bench.runDuring(ClientBench.Outage.ALL_SILENT, 1_500);
            bench.runDuring(ClientBench.Outage.SERVERS_SILENT, 1_500);
            bench.changePrimary(false).requireRememberedView(20);
            for (ClientBench.Outage outage : ClientBench.Outage.values()) {
                long millis = outage.serversRefuse() ? 1_100 : 20_000;
                bench.begin().runDuring(outage, millis).awaitResult();
                bench.begin().runDuring(outage, 600).changePrimary(false).awaitResult();
            }
            bench.runAtRandom(15);
        });
    }
}
