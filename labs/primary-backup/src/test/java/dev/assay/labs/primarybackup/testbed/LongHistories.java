package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import dev.assay.simulator.Violation;
import java.util.List;

/** Puts many clients, operations or views between an append and its retry, to fill tables, batches and chunks. */
public final class LongHistories {
    private static final String KEY = ServerBench.KEY;

    /** The contract limits the time of a state transfer only for several hundred operations. */
    private static final int MAX_TRANSFERRED = 270;

    /** A primary that resends its whole queue at each retry must stay below the limit on messages. */
    private static final int MAX_WAITING_CLIENTS = 36;

    private record Size(int clients, int operations, int views, int padding) {
        Size(int clients, int operations, int views) {
            this(clients, operations, views, 0);
        }
    }

    /** A run with more than 60 clients has no trace, so those come last. */
    private static final List<Size> SIZES = List.of(
            new Size(6, 6, 6),
            new Size(20, 70, 6),
            new Size(40, MAX_TRANSFERRED, 4),
            new Size(4, 4, 135),
            new Size(5, 5, 1, 20_000),
            new Size(MAX_TRANSFERRED, MAX_TRANSFERRED, 1),
            new Size(1_100, 1_100, 0));

    private LongHistories() {}

    /** Runs one history of each size, up to 1,100 clients, 135 views or a text of 20,000 characters. */
    public static void run(PrimaryBackupSolution solution, Schedule schedule) {
        SituationLog.everyCase(SIZES, size -> {
            schedule.trial().runCase(() -> {
                if (schedule.includes("clients", size.clients())) {
                    ServerBench bench = new ServerBench(solution, schedule, size.clients());
                    try {
                        play(bench, size, schedule.stream("size", size.clients()));
                    } catch (Violation violation) {
                        throw violation.during("", "with " + size.clients() + " clients");
                    }
                }
            });
        });
    }

    private static void play(ServerBench bench, Size size, RandomStream random) {
        bench.network().options(Deployment.FAST_LINKS);
        int waiting = Math.min(size.clients(), MAX_WAITING_CLIENTS);
        bench.withPrimaryAndBackup();
        cutLink(bench, random);
        for (int index = 0; index < waiting; index++) {
            ScriptedClient client = bench.client(index);
            (random.chance(300) ? client.get(KEY) : client.append(KEY)).sendTo(1);
        }
        bench.runFor(100).repairView().completeAll();
        bench.loseRepliesTo(bench.client(3)).tryAt(1, bench.client(3).append(KEY));
        for (int index = waiting; index < size.operations(); index++) {
            ScriptedClient client = bench.client(index < size.clients() ? index : 0);
            bench.complete(client.append(index % 3 == 0 ? KEY : KEY + index / 8));
        }
        bench.history().padNextText(size.padding());
        bench.loseRepliesTo(bench.client(2)).tryAt(1, bench.client(2).append(KEY));
        bench.history().padNextText(size.padding());
        bench.appendTimes(1);
        bench.network().options(LinkOptions.LAN);
        for (int view = 0; view < size.views(); view++) {
            changeView(bench, random, size.views() - view <= 6);
        }
        bench.network().options(Deployment.FAST_LINKS);
        bench.failOver().repairView().completeAll();
        int primary = bench.view().primary();
        for (int index = 0; index < size.clients(); index++) {
            bench.client(index).repeatLatestRequest(primary);
            bench.runFor(1);
        }
        bench.finishInView();
    }

    /** Brings in a new backup. An interrupted transfer loses a link at some point, and meets an append. */
    private static void changeView(ServerBench bench, RandomStream random, boolean interrupts) {
        View old = bench.view();
        int backup = bench.idleServers().getFirst();
        int primary = Draw.oneOf(random, old.backup(), old.backup(), old.primary());
        bench.changeView(primary, backup).sendViewTo(backup).sendViewTo(primary);
        if (interrupts) {
            bench.network().options(LinkOptions.LAN.withLoss(200));
            bench.runFor(5 + random.nextInt(40));
            cutLink(bench, random);
            bench.tryAt(primary, bench.client(1).append(KEY));
            bench.oldMessages().repeatSome(backup, random);
            bench.oldMessages().repeatSome(primary, random);
            bench.network().options(LinkOptions.LAN);
            bench.network().mend(primary, backup);
            bench.network().mend(backup, primary);
        }
        bench.awaitAcknowledgement().complete(bench.client(1));
    }

    private static void cutLink(ServerBench bench, RandomStream random) {
        List<Integer> ends = Draw.shuffled(
                random, List.of(bench.view().primary(), bench.view().backup()));
        bench.network().cut(ends.get(0), ends.get(1));
    }
}
