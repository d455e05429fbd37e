package dev.assay.labs.primarybackup.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.testbed.ViewBench;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The view service against scripted servers. The bench's monitors judge every view, so the tests only set the scene. */
@Part(id = "A", title = "View service")
final class ViewDecisionChecks {
    @Test
    @Check(
            id = "A1",
            title = "The first views wait for acknowledgements, and a healthy view stays",
            points = 6,
            schedules = 2,
            keeps = "The points for a view service that does not detect failures yet.")
    void firstViewsInEachOrder(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int[] order : new int[][] {{1, 2, 3}, {2, 3, 1}, {3, 1, 2}, {4, 2, 1}}) {
                ViewBench bench = new ViewBench(solution, schedule).getView().runFor(150);
                bench.acknowledging(false).startPinging(order).runFor(300).getView();
                bench.acknowledging(true).runFor(300).getView();
                IntStream.of(order).forEach(bench::deliverOldPing);
                bench.runFor(1_000).getView();
            }
            ViewBench alone = new ViewBench(solution, schedule).startPinging(3).runFor(300);
            alone.getView().runFor(300).acknowledging(false).deliverOldPing(3);
            alone.startPinging(1).runFor(300);
        });
    }

    @Test
    @Check(
            id = "A2",
            title = "Any of primary, backup and idle server fall silent, before or after the acknowledgement",
            points = 8,
            schedules = 2)
    @AlsoRuns(stress = "PrimaryBackupStress#longSilences", schedules = 1)
    void everySubsetFallsSilent(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int subset = 1; subset < 8; subset++) {
                int mask = subset;
                int[] silent = IntStream.rangeClosed(1, 3)
                        .filter(server -> (mask >> (server - 1) & 1) == 1)
                        .toArray();
                for (boolean acknowledged : List.of(true, false)) {
                    ViewBench bench =
                            new ViewBench(solution, schedule).startPinging(1).runFor(200);
                    bench.acknowledging(acknowledged).startPinging(2).runFor(200);
                    bench.startPinging(3).runFor(50).stopPinging(silent);
                    bench.runFor(400).getView().runFor(150).getView();
                    bench.acknowledging(true).runFor(300);
                    for (int server : silent) {
                        bench.startPinging(server).runFor(400);
                    }
                }
            }
            for (int first : List.of(1, 2)) {
                for (int offsetMillis = 0; offsetMillis < 50; offsetMillis += 20) {
                    ViewBench bench =
                            new ViewBench(solution, schedule).startPinging(1, 2).runFor(400 + offsetMillis);
                    bench.stopPinging(first).runFor(5).stopPinging(3 - first).runFor(400);
                    bench.getView().startPinging(3 - first).runFor(400);
                }
            }
            ViewBench withoutBackup =
                    new ViewBench(solution, schedule).startPinging(1).runFor(200);
            withoutBackup.stopPinging(1).runFor(400).startPinging(2).runFor(400);
            withoutBackup.startPinging(1).runFor(400);
        });
    }

    @Test
    @Check(
            id = "A3",
            title = "Servers start, slow down and stop at random, and old pings arrive",
            points = 6,
            schedules = 30)
    @AlsoRuns(stress = "PrimaryBackupStress#viewService", schedules = 8)
    void serversComeAndGo(PrimaryBackupSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new ViewBench(solution, schedule).runAtRandom(50));
    }
}
