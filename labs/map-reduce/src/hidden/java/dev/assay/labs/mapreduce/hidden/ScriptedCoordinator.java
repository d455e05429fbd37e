package dev.assay.labs.mapreduce.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.Task.MapTask;
import dev.assay.labs.mapreduce.Task.ReduceTask;
import dev.assay.labs.mapreduce.testbed.CoordinatorScript;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The student's coordinator without workers. A script says what happens; the monitor judges every answer. */
@Part(id = "B", title = "The coordinator")
final class ScriptedCoordinator {
    private static final long TOO_EARLY_MILLIS = 4_999;
    /** Just below the shortest timeout that the monitor tolerates. */
    private static final long FAR_TOO_EARLY_MILLIS = 1_999;
    private static final long DUE_MILLIS = 10_001;
    /** What a real clock shows: more than an int holds. */
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    @Test
    @Check(id = "B1", title = "Three maps and twelve reduces, reported out of order", points = 5)
    void order(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CoordinatorScript.play(solution, schedule, 3, 12, script -> {
                for (int phase = 0; phase < 2; phase++) {
                    for (Task task : script.takeAll().reversed()) {
                        script.ask();
                        script.report(task);
                    }
                }
                for (int worker = 0; worker < 20; worker++) {
                    script.ask();
                }
            });
            CoordinatorScript.play(solution, schedule, 2, 3, script -> {
                script.reportEmpty(script.take());
                script.doAllDue();
            });
        });
    }

    @Test
    @Check(id = "B2", title = "Maps and reduces without a report are handed out again and again", points = 6)
    void timeouts(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            long earlyMillis = schedule.isRevised("tolerated timeouts") ? FAR_TOO_EARLY_MILLIS : TOO_EARLY_MILLIS;
            for (long beginMillis : List.of(0L, EPOCH_MILLIS)) {
                CoordinatorScript.play(solution, schedule, 3, 3, script -> {
                    script.pass(beginMillis);
                    phaseWithTimeouts(script, earlyMillis);
                    phaseWithTimeouts(script, earlyMillis);
                    script.pass(DUE_MILLIS);
                    script.ask();
                });
            }
        });
    }

    /** Of three tasks one is done at once; the others begin at different times, and time out a dozen times. */
    private static void phaseWithTimeouts(CoordinatorScript script, long earlyMillis) {
        script.report(script.take());
        script.take();
        script.pass(TOO_EARLY_MILLIS);
        script.takeAll();
        script.pass(DUE_MILLIS - TOO_EARLY_MILLIS);
        script.takeAll();
        script.pass(DUE_MILLIS);
        for (int round = 0; round < 12; round++) {
            script.takeAll();
            script.pass(earlyMillis);
            script.ask();
            script.pass(DUE_MILLIS - earlyMillis);
        }
        script.takeAll().forEach(script::report);
    }

    @Test
    @Check(id = "B3", title = "Two attempts of one map are reported, the second one before or between the reduces",
            points = 5,
            keeps = "It tries each order of the two reports and the reduces; B7 meets them by chance.")
    void rivals(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int first : List.of(0, 1)) {
                for (int reducesBetween : List.of(0, 1, 2)) {
                    CoordinatorScript.play(solution, schedule, 2, 2, script -> {
                        script.report(script.take());
                        Task older = script.take();
                        script.pass(DUE_MILLIS);
                        List<Task> attempts = List.of(older, script.take());
                        script.report(attempts.get(first));
                        IntStream.range(0, reducesBetween).forEach(_ -> script.take());
                        script.report(attempts.get(1 - first));
                        script.takeAll();
                        script.pass(DUE_MILLIS);
                        script.doAllDue();
                    });
                }
            }
        });
    }

    @Test
    @Check(id = "B4", title = "Every report arrives again: at once, in the next phase, and after the end", points = 4,
            keeps = "It repeats every report at every stage; B7 does so by chance.",
            hint = "Any attempt can be reported at any time and any number of times, even after the job has"
                    + " ended. next() must return a task, Wait or Exit.",
            hintFor = "API")
    void repetitions(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 3, 3, script -> {
            List<Task> reported = new ArrayList<>();
            for (int phase = 0; phase < 2; phase++) {
                for (Task task : script.takeAll()) {
                    reported.forEach(script::report);
                    script.ask();
                    script.report(task);
                    reported.add(task);
                    reported.forEach(script::report);
                }
            }
            script.ask();
        }));
    }

    @Test
    @Check(id = "B5", title = "A job without inputs still has its reduces", points = 2)
    void empty(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 0, 2, CoordinatorScript::doAllDue));
    }

    @Test
    @Check(id = "B6", title = "The report of an old attempt counts, and a task counts once", points = 2,
            keeps = "Only here is each task reported by its oldest attempt alone, for certain.")
    void slow(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int laterAttempts : List.of(0, 1, 6)) {
                CoordinatorScript.play(solution, schedule, 1, 1, script -> {
                    for (int phase = 0; phase < 2; phase++) {
                        Task oldest = script.take();
                        script.pass(DUE_MILLIS);
                        for (int attempt = 0; attempt < laterAttempts; attempt++) {
                            script.take();
                            script.pass(DUE_MILLIS);
                        }
                        script.report(oldest);
                    }
                    script.ask();
                });
            }
            CoordinatorScript.play(solution, schedule, 3, 3, script -> {
                phaseWithOverdueReports(script);
                phaseWithOverdueReports(script);
                script.ask();
            });
            CoordinatorScript.play(solution, schedule, 2, 2, script -> {
                phaseWithTwoAttemptsReported(script);
                phaseWithTwoAttemptsReported(script);
                script.ask();
            });
        });
    }

    /** Of two tasks one is reported by two attempts, which does not end the phase. */
    private static void phaseWithTwoAttemptsReported(CoordinatorScript script) {
        List<Task> attempts = script.takeAll();
        script.pass(DUE_MILLIS);
        attempts.addAll(script.takeAll());
        attempts.sort(Comparator.comparing(
                attempt -> attempt instanceof MapTask map ? map.input() : ((ReduceTask) attempt).output()));
        attempts.subList(0, 2).forEach(script::report);
        script.ask();
        attempts.subList(2, 4).forEach(script::report);
    }

    /** All tasks are overdue and one is handed out again; then every attempt is reported after all. */
    private static void phaseWithOverdueReports(CoordinatorScript script) {
        List<Task> overdue = script.takeAll();
        script.pass(DUE_MILLIS);
        script.report(script.take());
        overdue.forEach(script::report);
    }

    @Test
    @Check(id = "B7", title = "Requests, reports and idle periods in random order", points = 3, schedules = 40,
            keeps = "It finds orders that no script has, for coordinators that are built unlike the reference.")
    @AlsoRuns(stress = "JobStress#coordinator", schedules = 15, submitted = "coordinator")
    @AlsoRuns(stress = "CoordinatorStress#extremes", schedules = 1, submitted = "coordinator")
    void random(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("script");
            CoordinatorScript.play(solution, schedule, 2 + random.nextInt(4), 1 + random.nextInt(4),
                    script -> script.actAtRandom(random, 60));
        });
    }
}
