package dev.assay.labs.primarybackup.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.labs.primarybackup.testbed.Churn;
import dev.assay.labs.primarybackup.testbed.ClientBench;
import dev.assay.labs.primarybackup.testbed.FullSystem;
import dev.assay.labs.primarybackup.testbed.ScriptedClient;
import dev.assay.labs.primarybackup.testbed.ServerBench;
import dev.assay.labs.primarybackup.testbed.SteadyCost;
import dev.assay.labs.primarybackup.testbed.ViewBench;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Small examples of the rules. The handout lists them by step. */
@Part(id = "P", title = "Public tests")
final class PrimaryBackupTest {
    private static final String KEY = ServerBench.KEY;

    @Test
    @Check(id = "P1", title = "The view service chooses a primary, and later a backup")
    void firstViews(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench = new ViewBench(solution, schedule).getView();
            bench.acknowledging(false).startPinging(2, 1).runFor(250);
            bench.acknowledging(true).runFor(400).getView();
        });
    }

    @Test
    @Check(id = "P2", title = "The view service replaces a dead primary, and drops a dead backup")
    void deadServers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench = new ViewBench(solution, schedule);
            bench.startPinging(1, 3).runFor(300).startPinging(2).runFor(100);
            bench.stopPinging(1).runFor(500);
            bench.stopPinging(2).runFor(500);
        });
    }

    @Test
    @Check(id = "P3", title = "A primary without a backup executes each request once")
    void singleServer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
            ScriptedClient client = bench.appendTimes(1).client(1);
            bench.loseRepliesTo(client).tryAt(1, client.append(KEY));
            bench.heal().complete(client).complete(client.get(KEY));
        });
    }

    @Test
    @Check(id = "P4", title = "The backup takes over with the appends from before and after it joined")
    void takeover(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule);
            bench.establishView(1, View.NONE).appendTimes(1);
            bench.establishView(1, 2).appendTimes(1);
            bench.failOver().complete(bench.client(1).get(KEY));
        });
    }

    @Test
    @Check(id = "P5", title = "A replaced primary does not answer a read from its own copy")
    void replacedPrimary(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            bench.hideNewViewsFrom(1).establishView(2, View.NONE).appendTimes(1);
            bench.tryAt(1, bench.client(1).get(KEY)).finish();
            if (schedule.includes("late confirmation")) {
                ServerBench late = new ServerBench(solution, schedule).withPrimaryAndBackup();
                late.network().cut(2, 1);
                late.tryAt(1, late.client(2).append(KEY));
                late.hideNewViewsFrom(1).establishView(2, View.NONE).appendTimes(1);
                late.repeatMessages(2, 1).tryAt(1, late.client(1).get(KEY)).finish();
            }
        });
    }

    @Test
    @Check(id = "P6", title = "A state transfer that arrives again does no harm")
    void repeatedTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            int messagesOfTheTransfer = bench.messageCount(2);
            bench.appendTimes(1).repeatMessages(1, 2, messagesOfTheTransfer);
            bench.failOver().complete(bench.client(1).get(KEY));
        });
    }

    @Test
    @Check(id = "P7", title = "The client finds the primary, retries, and follows a change of view")
    void client(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClientBench bench = new ClientBench(solution, schedule);
            bench.changePrimary(false).begin().awaitResult();
            bench.begin().runDuring(ClientBench.Outage.SERVERS_SILENT, 600).awaitResult();
            bench.changePrimary(false).begin().repeatMessages().awaitResult();
        });
    }

    @Test
    @Check(id = "P8", title = "All your classes together survive a crash of the primary")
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

    @Test
    @Check(id = "P9", title = "The view service waits while the view is not acknowledged, or both its servers are dead")
    void viewStays(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench = new ViewBench(solution, schedule).startPinging(1).runFor(200);
            bench.acknowledging(false).startPinging(2, 3).runFor(200);
            bench.stopPinging(1).runFor(400);
            bench.acknowledging(true).startPinging(1).runFor(200);
            bench.stopPinging(1, 2).runFor(400);
            bench.stopPinging(3).runFor(250).startPinging(2).runFor(400);
        });
    }

    @Test
    @Check(id = "P10", title = "Slow pings and old pings keep a server alive, and GetView does not")
    void signsOfLife(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ViewBench bench =
                    new ViewBench(solution, schedule).startPinging(1, 2).runFor(400);
            bench.pingEvery(1, 95).runFor(400).deliverOldPing(1).runFor(200);
            bench.startPinging(1).stopPinging(2);
            for (int tries = 0; tries < 8; tries++) {
                bench.runFor(50).getView(2);
            }
        });
    }

    @Test
    @Check(id = "P11", title = "Request numbers start anywhere and have gaps, and a retry gets its original result")
    void requestNumbers(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
            ScriptedClient client = bench.client(1).numberFrom(0);
            bench.complete(client.append(KEY))
                    .complete(client.skipNumbers(3_000_000_000L).append(KEY));
            bench.repeatMessages(client.id(), 1).runFor(50);
            bench.loseRepliesTo(client).tryAt(1, client.append(KEY));
            bench.appendTimes(1).runFor(6_000);
            bench.heal().complete(client).complete(client.get(KEY));
        });
    }

    @Test
    @Check(id = "P12", title = "An idle server executes no request")
    void idleServer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
            ScriptedClient reader = bench.appendTimes(1).client(1);
            bench.tryAt(2, reader.get(KEY)).complete(reader);
        });
    }

    @Test
    @Check(id = "P13", title = "The values and the results for retries pass from server to server")
    void stateTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
            ScriptedClient writer = bench.client(1);
            bench.loseRepliesTo(writer).tryAt(1, writer.append(KEY)).appendTimes(1);
            bench.establishView(1, 2).establishView(2, 3).failOver();
            bench.heal().complete(writer).complete(writer.append(KEY));
        });
    }

    @Test
    @Check(id = "P14", title = "A view is acknowledged only when the backup has the state, although messages are lost")
    void lostTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int sender : List.of(1, 2)) {
                ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
                bench.appendTimes(1).network().cut(sender, 3 - sender);
                bench.changeView(1, 2).runFor(200);
                takeOverAndRead(bench);
            }
        });
    }

    @Test
    @Check(id = "P15", title = "A former backup gets the state again")
    void formerBackup(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            bench.establishView(1, View.NONE).appendTimes(1);
            bench.establishView(1, 2).failOver().complete(bench.client(1).get(KEY));
        });
    }

    @Test
    @Check(id = "P16", title = "Two appends wait while messages between primary and backup are lost", schedules = 2)
    void lostOperations(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int sender : List.of(1, 2)) {
                ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
                bench.network().cut(sender, 3 - sender);
                bench.tryAt(1, bench.client(0).append(KEY))
                        .tryAt(1, bench.client(1).append(KEY));
                bench.heal().complete(bench.client(0)).complete(bench.client(1));
                takeOverAndRead(bench);
            }
        });
    }

    @Test
    @Check(id = "P17", title = "An append is not answered before the backup has it, even if its client retries")
    void unconfirmedAppend(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            ScriptedClient writer = bench.appendTimes(1).client(1);
            bench.network().cut(1, 2);
            bench.tryAt(1, writer.append(KEY));
            bench.repeatMessages(2, 1).runFor(50); // the confirmation of the first append
            takeOverAndRead(bench);
        });
    }

    @Test
    @Check(id = "P18", title = "A promoted backup answers a retry without executing it again")
    void retryAfterTakeover(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            ScriptedClient writer = bench.client(1);
            bench.loseRepliesTo(writer).tryAt(1, writer.append(KEY)).appendTimes(1);
            bench.failOver().heal().complete(writer);
        });
    }

    @Test
    @Check(id = "P19", title = "An append arrives while the state transfer is not confirmed")
    void appendDuringTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int sender : List.of(1, 2)) {
                ServerBench bench = new ServerBench(solution, schedule).establishView(1, View.NONE);
                bench.appendTimes(1).network().cut(sender, 3 - sender);
                bench.changeView(1, 2).runFor(100).tryAt(1, bench.client(1).append(KEY));
                takeOverAndRead(bench);
            }
        });
    }

    @Test
    @Check(id = "P20", title = "A replaced primary gets no confirmation, not even after old views arrive")
    void replacedPrimaryAppends(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            int messagesOfView2 = bench.appendTimes(1).messageCount(2);
            // S1 stays in view 2, while S2 becomes the primary and then the backup of S3.
            bench.hideNewViewsFrom(1).establishView(2, 3).establishView(3, 2).appendTimes(1);
            bench.tryAt(1, bench.client(1).append(KEY));
            bench.repeatMessages(ViewServiceNode.ID, 2, messagesOfView2).repeatMessages(1, 2);
            bench.runFor(50).finish();
        });
    }

    @Test
    @Check(id = "P21", title = "A replaced backup does not answer from its own copy")
    void replacedBackup(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            ScriptedClient writer = bench.client(1);
            bench.network().cut(2, 1);
            bench.tryAt(1, writer.append(KEY));
            bench.hideNewViewsFrom(2).establishView(1, View.NONE).appendTimes(1);
            bench.tryAt(2, bench.client(2).get(KEY)).tryAt(2, writer).finish();
        });
    }

    @Test
    @Check(id = "P22", title = "Messages of an earlier view with the same servers do not count in the current one")
    void earlierView(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean isDuringTransfer : List.of(true, false)) {
                ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
                int messagesOfView2 = bench.appendTimes(1).messageCount(2);
                bench.establishView(1, View.NONE).appendTimes(1);
                if (isDuringTransfer) {
                    bench.network().cut(1, 2);
                    bench.changeView(1, 2).runFor(100).repeatMessages(1, 2, messagesOfView2);
                } else {
                    bench.establishView(1, 2).network().cut(1, 2);
                    bench.tryAt(1, bench.client(1).append(KEY));
                }
                bench.repeatMessages(2, 1).runFor(100);
                takeOverAndRead(bench);
            }
        });
    }

    @Test
    @Check(id = "P23", title = "Primary and backup swap roles after an append that was not confirmed")
    void swappedRoles(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            bench.network().cut(2, 1);
            bench.tryAt(1, bench.client(1).append(KEY));
            bench.changeView(2, 1).runFor(100).heal().awaitAcknowledgement();
            bench.appendTimes(1).finish();
        });
    }

    @Test
    @Check(id = "P24", title = "The servers survive a short series of random view changes and faults", schedules = 8)
    void randomFaults(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> Churn.runShort(solution, schedule));
    }

    @Test
    @Check(id = "P25", title = "The client remembers the view, and retries at a moderate pace")
    void clientPace(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ClientBench bench = new ClientBench(solution, schedule).begin().runFor(100);
            bench.changePrimary(true).requireRememberedView(20);
            bench.begin().runDuring(ClientBench.Outage.ALL_SILENT, 2_000).awaitResult();
            bench.begin().runDuring(ClientBench.Outage.ONLY_REFUSALS, 600).awaitResult();
            bench.repeatMessages().runFor(100);
            if (schedule.includes("old view")) {
                int beforeNewView = bench.runFor(500).messageCount();
                bench.changePrimary(true).begin().awaitResult();
                bench.repeatMessages(beforeNewView).begin().awaitResult();
            }
        });
    }

    @Test
    @Check(id = "P26", title = "A primary that becomes idle does not complete its waiting requests")
    void deposedPrimary(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            bench.network().cut(1, 2);
            bench.tryAt(1, bench.client(1).append(KEY));
            bench.establishView(2, 3).runFor(100).appendTimes(1).finish();
        });
    }

    @Test
    @Check(id = "P27", title = "Operations are quick and need few messages while the view stays the same")
    void steadyCost(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> SteadyCost.require(new ServerBench(solution, schedule).withPrimaryAndBackup(), 50));
    }

    /** Promotes the backup as soon as the view is acknowledged, and requires that it has every answered append. */
    private static void takeOverAndRead(ServerBench bench) {
        if (!bench.isAcknowledged()) {
            bench.heal().awaitAcknowledgement();
        }
        bench.failOver().complete(bench.client(2).get(KEY));
    }
}
