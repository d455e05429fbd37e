package dev.assay.labs.primarybackup.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.testbed.ClientBench;
import dev.assay.labs.primarybackup.testbed.FullSystem;
import dev.assay.labs.primarybackup.testbed.ScriptedClient;
import dev.assay.labs.primarybackup.testbed.ServerBench;
import dev.assay.labs.primarybackup.testbed.ViewBench;
import org.junit.jupiter.api.Test;

/** Tests to start with, in the order in which you can make them pass. */
@Part(id = "P", title = "Public tests")
final class PrimaryBackupTest {
    private static final String KEY = ServerBench.KEY;

    @Test
    @Check(
            id = "P1",
            title = "The view service chooses a primary, and later a backup",
            hint =
                    "The first server to ping is the primary of view 1. View 2 has to wait until it pings with number 1.")
    void firstViews(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench = new ViewBench(solution, schedule).getView();
            bench.acknowledging(false).startPinging(2, 1).runFor(250);
            bench.acknowledging(true).runFor(400).getView();
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "The view service replaces a dead primary, and drops a dead backup",
            hint = "Only the backup can become the primary, and only a live server can become the backup.")
    void deadServers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench = new ViewBench(solution, schedule);
            bench.startPinging(1, 3).runFor(300).startPinging(2).runFor(100);
            bench.stopPinging(1).runFor(500);
            bench.stopPinging(2).runFor(500);
        });
    }

    @Test
    @Check(
            id = "P3",
            title = "A primary without a backup executes each request once",
            hint = "Ping, adopt the view, and acknowledge it. Remember each client's latest number and result.")
    void singleServer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
            ScriptedClient client = bench.appendTimes(1).client(1);
            bench.loseRepliesTo(client).tryAt(1, client.append(KEY));
            bench.heal().complete(client).complete(client.get(KEY));
        });
    }

    @Test
    @Check(
            id = "P4",
            title = "The backup takes over with the appends from before and after it joined",
            hint = "Transfer the state to a new backup, and pass every later operation on to it.")
    void takeover(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule);
            bench.establishView(1, View.NONE).appendTimes(1);
            bench.establishView(1, 2).appendTimes(1);
            bench.failOver().complete(bench.client(1).get(KEY));
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "A replaced primary does not answer a read from its own copy",
            hint = "A primary cannot know by itself that it is still the primary. Its backup can tell it.")
    void replacedPrimary(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            bench.hideNewViewsFrom(1).establishView(2, View.NONE).appendTimes(1);
            bench.tryAt(1, bench.client(1).get(KEY)).finish();
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "A state transfer that arrives again does no harm",
            hint = "Any message may arrive again at any later time. Install the state once per view.")
    void repeatedTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            int messagesOfTheTransfer = bench.messageCount(2);
            bench.appendTimes(1).repeatMessages(1, 2, messagesOfTheTransfer);
            bench.failOver().complete(bench.client(1).get(KEY));
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "The client finds the primary, retries, and follows a change of view",
            hint = "Ask for the view when you know of no primary, and whenever a request gets no reply in time.")
    void client(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClientBench bench = new ClientBench(solution, schedule);
            bench.changePrimary(false).begin().awaitResult();
            bench.begin().runDuring(ClientBench.Outage.SERVERS_SILENT, 600).awaitResult();
            bench.changePrimary(false).begin().repeatMessages().awaitResult();
        });
    }

    @Test
    @Check(
            id = "P8",
            title = "All your classes together survive a crash of the primary",
            hint = "Make the other public tests pass first. Each of them runs only one of your classes.")
    void together(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            FullSystem system = new FullSystem(solution, schedule, 3, 2);
            system.awaitBackup();
            system.runWorkload(100);
            system.crash(system.view().primary());
            system.runWorkload(100);
            system.awaitResults();
        });
    }
}
