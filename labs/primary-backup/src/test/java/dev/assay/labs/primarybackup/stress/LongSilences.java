package dev.assay.labs.primarybackup.stress;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.testbed.ViewBench;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import java.util.List;

/** Runs the view service for a long time: servers return after a minute of silence, or take turns for many views. */
final class LongSilences {
    private LongSilences() {}

    static void run(PrimaryBackupSolution solution, Schedule schedule) {
        List<List<Integer>> subsets = List.of(List.of(1), List.of(2), List.of(1, 2), List.of(2, 3), List.of(1, 2, 3));
        SituationLog.everyCase(subsets, silent -> {
            for (boolean isAcknowledged : List.of(true, false)) {
                String label = "silent " + silent + isAcknowledged;
                schedule.trial().runCase(() -> {
                    if (schedule.includes(label)) {
                        ViewBench bench = new ViewBench(solution, schedule)
                                .startPinging(1)
                                .runFor(200);
                        bench.acknowledging(isAcknowledged).startPinging(2).runFor(200);
                        fallSilent(bench, Draw.shuffled(schedule.stream(label), silent));
                    }
                });
            }
        });
        ViewBench bench =
                new ViewBench(solution, schedule).startPinging(1, 2, 3).runFor(400);
        RandomStream random = schedule.stream("turns");
        for (int turn = schedule.size("turns", 135); turn > 0; turn--) {
            int server = Draw.oneOf(random, bench.view().primary(), bench.view().backup());
            if (server != View.NONE) {
                bench.stopPinging(server).runFor(330).startPinging(server);
            }
            bench.runFor(30);
        }
    }

    private static void fallSilent(ViewBench bench, List<Integer> silent) {
        bench.pingEvery(1, 95).pingEvery(2, 95).pingEvery(3, 95);
        silent.forEach(bench::stopPinging);
        bench.runFor(62_000).getView().acknowledging(true);
        silent.forEach(server -> bench.startPinging(server).runFor(400));
        // The servers that have returned must be eligible for both roles.
        for (int server = 3; server > 1; server--) {
            bench.stopPinging(server).runFor(500);
        }
    }
}
