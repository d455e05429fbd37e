package dev.assay.labs.primarybackup.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.labs.primarybackup.testbed.ScriptedClient;
import dev.assay.labs.primarybackup.testbed.ServerBench;
import dev.assay.labs.primarybackup.testbed.SteadyCost;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Schedule;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Operations in a view whose backup has the state. Every scenario begins with primary S1 and backup S2. */
@Part(id = "B", title = "Replication")
final class ReplicationChecks {
    private static final String KEY = ServerBench.KEY;

    @Test
    @Check(id = "B1", title = "Operations are fast and cheap while the view stays the same", points = 5)
    void costOfManyOperations(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
            SteadyCost.require(bench, 200);
            SteadyCost.require(bench.failOver(), 50);
            bench.finish();
            if (schedule.includes("cost after faults")) {
                SteadyCost.requireAfterFaults(bench);
            }
        });
    }

    @Test
    @Check(id = "B2", title = "Messages between primary and backup are lost for a while", points = 4, schedules = 2)
    @AlsoRuns(stress = "PrimaryBackupStress#outages", schedules = 1)
    void linkCutDuringAppends(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int sender : List.of(1, 2)) {
                for (long outageMillis : List.of(0L, 6_000L)) {
                    ServerBench bench = afterThreeAppends(solution, schedule);
                    bench.network().cut(sender, 3 - sender);
                    bench.tryAt(1, bench.client(0).append(KEY));
                    bench.tryAt(1, bench.client(1).append(KEY));
                    bench.runFor(outageMillis).finish();
                }
            }
        });
    }

    @Test
    @Check(
            id = "B3",
            title =
                    "An append that the backup has not received is retried, old messages arrive, and the backup takes over",
            points = 6,
            schedules = 2,
            keeps = "Builds an unconfirmed append on purpose, so that the failure names its cause.")
    void unconfirmedAppendThenTakeover(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int variant = 0; variant < 4; variant++) {
                ServerBench bench = afterThreeAppends(solution, schedule);
                ScriptedClient writer = bench.client(1).append(KEY);
                if (variant == 3) { // The confirmation of this very request is among the old messages.
                    bench.network().cut(2, 1);
                    bench.tryAt(1, writer);
                }
                if (variant > 0) {
                    bench.establishView(1, View.NONE).heal().establishView(1, 2);
                }
                bench.appendTimes(variant == 2 ? 1 : 0).network().cut(1, 2);
                bench.tryAt(1, writer).repeatMessages(2, 1).tryAt(1, writer);
                bench.failOver().complete(bench.client(2).get(KEY)).finish();
            }
        });
    }

    @Test
    @Check(
            id = "B4",
            title = "A primary that has missed its replacement is asked to read and to append",
            points = 6,
            schedules = 2)
    @AlsoRuns(stress = "PrimaryBackupStress#takeovers", schedules = 2)
    void replacedPrimaryIsAsked(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int variant = 0; variant < 3; variant++) {
                for (boolean reads : List.of(true, false)) {
                    ServerBench bench = afterThreeAppends(solution, schedule);
                    ScriptedClient late = bench.client(1);
                    bench.complete(late.get(KEY)).hideNewViewsFrom(1);
                    int beforePromotion = bench.messageCount(2);
                    bench.establishView(2, variant == 0 ? View.NONE : 3);
                    if (variant == 2) { // S2 is a backup again, but of another primary.
                        bench.establishView(3, 2);
                    }
                    bench.appendTimes(1).tryAt(1, reads ? late.get(KEY) : late.append(KEY));
                    bench.repeatMessages(2, 1).runFor(50);
                    bench.repeatMessages(ViewServiceNode.ID, 2, beforePromotion)
                            .repeatMessages(1, 2)
                            .runFor(50);
                    bench.appendTimes(1).finish();
                }
            }
            // The short pause fits between two resends. The long one gives a protocol with batches time to send.
            for (long pauseMillis : List.of(3L, 100L)) {
                for (boolean reads : List.of(true, false)) {
                    readBehindDelayedConfirmation(afterThreeAppends(solution, schedule), reads, pauseMillis);
                }
            }
        });
    }

    @Test
    @Check(
            id = "B5",
            title = "A backup that has missed its replacement, and an idle server, get requests",
            points = 3,
            schedules = 2,
            keeps = "Builds a stale backup on purpose, so that the failure names its cause.")
    void replacedBackupIsAsked(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int nextBackup : List.of(View.NONE, 3)) {
                ServerBench bench = afterThreeAppends(solution, schedule);
                ScriptedClient writer = bench.client(1).append(KEY);
                ScriptedClient reader = bench.client(2);
                bench.network().cut(2, 1);
                bench.tryAt(1, writer).hideNewViewsFrom(2).establishView(1, nextBackup);
                bench.appendTimes(2).tryAt(2, writer);
                bench.tryAt(2, reader.get(KEY)).tryAt(3, reader).finish();
            }
        });
    }

    @Test
    @Check(
            id = "B6",
            title = "Old requests arrive again, before and after the backup takes over",
            points = 4,
            schedules = 2,
            keeps = "Tries the ends of the range of request numbers, which E1 reaches only by chance.")
    void oldRequestsArriveAgain(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long first : List.of(0L, Integer.MAX_VALUE - 1L, Long.MAX_VALUE - (1L << 34))) {
                ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
                ScriptedClient writer = bench.client(1).numberFrom(first);
                bench.client(0).numberFrom(first);
                for (long gap : List.of(0L, 0L, 5L, (1L << 32) - 1)) {
                    bench.complete(writer.skipNumbers(gap).append(KEY)).appendTimes(1);
                }
                bench.repeatMessages(writer.id(), 1).runFor(100);
                bench.loseRepliesTo(writer).tryAt(1, writer.append(KEY));
                bench.appendTimes(40).tryAt(1, writer).runFor(6_000);
                bench.failOver().heal().complete(writer);
                bench.complete(writer.append(KEY))
                        .repeatMessages(writer.id(), 2)
                        .finish();
            }
        });
    }

    /** S2 confirms an operation and is promoted. The confirmation reaches S1 only after a later read has arrived there. */
    private static void readBehindDelayedConfirmation(ServerBench bench, boolean firstIsRead, long pauseMillis) {
        bench.network().options(LinkOptions.delay(1_000, 1_000));
        bench.runFor(100).network().cut(2, 1);
        ScriptedClient first = bench.client(1);
        (firstIsRead ? first.get(KEY) : first.append(KEY)).sendTo(1);
        bench.runFor(pauseMillis).hideNewViewsFrom(1).changeView(2, View.NONE);
        ScriptedClient writer = bench.client(0).append(KEY);
        bench.sendViewTo(2).runFor(2).tryAt(2, writer);
        if (writer.isWaiting()) {
            bench.awaitAcknowledgement().complete(writer);
        }
        bench.client(2).get(KEY).sendTo(1);
        bench.runFor(pauseMillis).repeatMessages(2, 1).runFor(50).finish();
    }

    static ServerBench afterThreeAppends(PrimaryBackupSolution solution, Schedule schedule) {
        return new ServerBench(solution, schedule).withPrimaryAndBackup().appendTimes(3);
    }
}
