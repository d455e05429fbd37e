package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.List;

/** S1 or S2 becomes the backup while it still has an old state, which is ahead of the primary's, behind it, or equal. */
public final class Rejoins {
    private static final String KEY = ServerBench.KEY;

    /** What is lost during the last append of the first view with a backup. */
    private enum Loss {
        REPLY,
        TO_BACKUP,
        FROM_BACKUP
    }

    /** When another append completes. Without one, the transferred state may be empty. */
    private enum OtherAppend {
        NEVER,
        BEFORE,
        BETWEEN
    }

    /** The two views after the one with primary S1 and backup S2. */
    private record Route(int firstPrimary, int firstBackup, int primary, int backup) {}

    private static final List<Route> ROUTES = List.of(
            new Route(1, View.NONE, 1, 2),
            new Route(1, 3, 1, 2),
            new Route(1, 3, 3, 2),
            new Route(1, 3, 3, 1),
            new Route(2, View.NONE, 2, 1),
            new Route(2, 3, 2, 1),
            new Route(2, 3, 3, 1),
            new Route(2, 1, 1, 2));

    private Rejoins() {}

    /** Runs every route with every loss and history. */
    public static void run(PrimaryBackupSolution solution, Schedule schedule) {
        int scene = 0;
        for (Route route : ROUTES) {
            for (Loss loss : Loss.values()) {
                for (OtherAppend other : OtherAppend.values()) {
                    int number = ++scene;
                    schedule.trial().runCase(() -> {
                        if (schedule.includes("scene", number)) {
                            play(
                                    new ServerBench(solution, schedule),
                                    route,
                                    loss,
                                    other,
                                    schedule.stream("scene", number));
                        }
                    });
                }
            }
        }
    }

    private static void play(ServerBench bench, Route route, Loss loss, OtherAppend other, RandomStream random) {
        bench.network().options(Deployment.FAST_LINKS);
        enter(bench, 1, View.NONE).appendTimes(other == OtherAppend.BEFORE ? 1 : 0);
        ScriptedClient writer = enter(bench, 1, 2).client(1).append(KEY);
        switch (loss) {
            case REPLY -> bench.loseRepliesTo(writer);
            case TO_BACKUP -> bench.network().cut(1, 2);
            case FROM_BACKUP -> bench.network().cut(2, 1);
        }
        writer.sendTo(1);
        bench.runFor(55); // A protocol with batches needs time to send.
        if (random.chance(500)) {
            bench.hideNewViewsFrom(route.backup());
        }
        enter(bench, route.firstPrimary(), route.firstBackup());
        if (other == OtherAppend.BETWEEN) {
            bench.complete(bench.client(0).append(Draw.oneOf(random, KEY, "m")));
        }
        enter(bench.revealViews(), route.primary(), route.backup());
        if (loss == Loss.REPLY) {
            bench.failOver();
        }
        bench.finishInView();
    }

    /** The servers hear of the view before their links work again, so what was lost stays lost. */
    private static ServerBench enter(ServerBench bench, int primary, int backup) {
        bench.changeView(primary, backup).nodes().servers().forEach(bench::sendViewTo);
        return bench.runFor(2).repairView();
    }
}
