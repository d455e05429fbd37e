package dev.assay.labs.primarybackup.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.testbed.ScriptedClient;
import dev.assay.labs.primarybackup.testbed.ServerBench;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a new backup gets its state. Every scenario begins with primary S1 and backup S2. */
@Part(id = "C", title = "State transfer")
final class StateTransferChecks {
    private static final String KEY = ServerBench.KEY;

    @Test
    @Check(
            id = "C1",
            title = "A state transfer is interrupted, and the backup takes over as soon as the view is acknowledged",
            points = 9,
            schedules = 2)
    @AlsoRuns(stress = "PrimaryBackupStress#transferOutages", schedules = 1)
    void interruptedTransferThenTakeover(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int backup : List.of(2, 3)) {
                for (int variant = 0; variant < 4; variant++) {
                    ServerBench bench = ReplicationChecks.afterThreeAppends(solution, schedule);
                    bench.establishView(1, View.NONE).appendTimes(1);
                    switch (variant) {
                        case 1 -> bench.network().cut(backup, 1);
                        case 2 -> bench.hideNewViewsFrom(backup);
                        default -> bench.network().cut(1, backup);
                    }
                    int beforeThisView = bench.messageCount(1);
                    bench.changeView(1, backup).runFor(variant == 3 ? 4_000 : 100);
                    bench.repeatMessages(backup, 1, beforeThisView)
                            .tryAt(1, bench.client(1).append(KEY));
                    if (!bench.isAcknowledged()) {
                        bench.heal().awaitAcknowledgement();
                    }
                    bench.revealViews().failOver();
                    bench.complete(bench.client(2).get(KEY)).finish();
                }
            }
        });
    }

    @Test
    @Check(
            id = "C2",
            title = "Old state transfers arrive again, in the same view and in later ones",
            points = 5,
            schedules = 2,
            keeps = "Repeats every transfer on purpose, so that the failure names its cause.")
    void oldTransfersArriveAgain(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int variant = 0; variant < 3; variant++) {
                ServerBench bench = new ServerBench(solution, schedule).withPrimaryAndBackup();
                int firstTransfer = bench.messageCount(2);
                bench.appendTimes(3);
                if (variant > 0) {
                    bench.establishView(1, View.NONE).appendTimes(1);
                    if (variant == 2) { // The old transfer overtakes the new one.
                        bench.network().cut(1, 2);
                    }
                    bench.changeView(1, 2).runFor(100).repeatMessages(1, 2, firstTransfer);
                    bench.heal().awaitAcknowledgement().appendTimes(1);
                }
                bench.repeatMessages(1, 2, firstTransfer).failOver();
                bench.repeatMessages(1, 2, firstTransfer)
                        .complete(bench.client(1).get(KEY));
                int secondTransfer = bench.establishView(2, 3).messageCount(3);
                bench.appendTimes(2).repeatMessages(1, 2).repeatMessages(2, 3, secondTransfer);
                bench.failOver().complete(bench.client(1).get(KEY)).finish();
            }
        });
    }

    @Test
    @Check(
            id = "C3",
            title = "A server with an operation that was never completed becomes the backup",
            points = 5,
            schedules = 2)
    @AlsoRuns(stress = "PrimaryBackupStress#rejoins", schedules = 1)
    void leftoversOfAnEarlierView(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int variant = 0; variant < 8; variant++) {
                int sender = 1 + variant % 2;
                int primary = 1 + variant / 2 % 2;
                boolean retriesFirst = variant >= 4;
                ServerBench bench = ReplicationChecks.afterThreeAppends(solution, schedule);
                ScriptedClient writer = bench.client(1).append(KEY);
                bench.network().cut(sender, 3 - sender);
                bench.tryAt(1, writer);
                if (primary == 1) {
                    bench.establishView(1, View.NONE).appendTimes(1);
                }
                bench.changeView(primary, 3 - primary).runFor(100).heal().awaitAcknowledgement();
                if (retriesFirst) {
                    bench.complete(writer);
                } else {
                    bench.repeatMessages(1, 2).repeatMessages(2, 1).appendTimes(1);
                }
                bench.complete(bench.client(2).get(KEY));
                bench.failOver().appendTimes(1).finish();
            }
        });
    }

    @Test
    @Check(
            id = "C4",
            title = "A reply is lost, and the client retries at a server that joined later",
            points = 6,
            schedules = 2,
            keeps = "Carries a retry across a transfer on purpose, so that the failure names its cause.")
    @AlsoRuns(stress = "PrimaryBackupStress#longHistories", schedules = 1)
    void retryAfterTransfer(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int primary : List.of(1, 2)) {
                ServerBench bench = ReplicationChecks.afterThreeAppends(solution, schedule);
                ScriptedClient writer = bench.client(1).append(KEY);
                bench.loseRepliesTo(writer).tryAt(1, writer).appendTimes(1);
                bench.complete(bench.client(2).append("")).establishView(primary, 3);
                bench.failOver().heal().complete(writer).finish();
            }
        });
    }
}
