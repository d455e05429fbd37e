package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import java.util.List;

/** Cuts each link of a view for up to a minute. The same clients work before, during and after the outage. */
public final class LongOutages {
    private static final String KEY = ServerBench.KEY;
    private static final long MAX_MILLIS = 62_000;

    /** A correct primary may log and resend every retry, so the clients do not retry throughout a long outage. */
    private static final long MAX_RETRYING_MILLIS = 10_000;

    private record Link(int from, int to) {}

    private static final List<Link> LINKS =
            List.of(new Link(1, 2), new Link(2, 1), new Link(ViewServiceNode.ID, 1), new Link(ViewServiceNode.ID, 2));

    private LongOutages() {}

    /**
     * Runs a long and a shorter outage of each link.
     *
     * @param duringTransfer whether an outage begins with the view that adds the backup, or after its acknowledgement
     */
    public static void run(PrimaryBackupSolution solution, Schedule schedule, boolean duringTransfer) {
        SituationLog.everyCase(LINKS, link -> {
            RandomStream random = schedule.stream("outage", link.from(), link.to());
            long longMillis = link.from() == ViewServiceNode.ID ? MAX_MILLIS / 5 : MAX_MILLIS;
            long[] millis = {Draw.scaled(random, 5, 80) * 100L, longMillis + random.nextInt(30) * 100L};
            for (int index : List.of(0, 1)) {
                schedule.trial().runCase(() -> {
                    if (schedule.includes("outage", link.from(), link.to(), index)) {
                        play(new ServerBench(solution, schedule, 4), link, millis[index], duringTransfer);
                    }
                });
            }
        });
    }

    private static void play(ServerBench bench, Link link, long millis, boolean duringTransfer) {
        bench.nodes().cluster().crash(3);
        bench.establishView(1, View.NONE).appendTimes(1);
        if (!duringTransfer) {
            bench.establishView(1, 2);
        }
        ScriptedClient paused = bench.client(3);
        bench.complete(bench.client(1).get(KEY)).loseRepliesTo(paused).tryAt(1, paused.append(KEY));
        bench.network().cut(link.from(), link.to());
        if (duringTransfer) {
            bench.changeView(1, 2).runFor(100);
        }
        List<ScriptedClient> active = List.of(
                bench.client(0).append(KEY),
                bench.client(1).get(KEY),
                bench.client(2).append(KEY));
        active.forEach(client -> client.sendTo(1));
        long retryingMillis = Math.min(millis, MAX_RETRYING_MILLIS);
        bench.runFor(millis - retryingMillis);
        for (long passed = 0; passed < retryingMillis; passed += 100) {
            active.forEach(client -> client.sendTo(1));
            bench.runFor(100);
        }
        Situation.LONG_TRANSFER.reachedIf(millis >= 30_000 && !bench.isAcknowledged());
        // A primary that has gone on alone must not get the chance to make up for it.
        boolean hasGoneOn = duringTransfer || active.stream().anyMatch(client -> !client.isWaiting());
        if (hasGoneOn && bench.isAcknowledged() && link.from() != ViewServiceNode.ID) {
            bench.failOver();
        }
        bench.repairView()
                .completeAll()
                .appendTimes(1)
                .repeatMessages(paused.id(), bench.view().primary());
        bench.finishInView();
    }
}
