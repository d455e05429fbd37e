package dev.assay.labs.mapreduce.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.Work;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.testbed.CoordinatorScript;
import dev.assay.simulator.Orders;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Enumerates orders, sizes and clocks for a coordinator. The testbed's monitor checks every answer. */
@Part(id = Part.STRESS, title = "Stress")
final class CoordinatorStress {
    private static final long TOO_EARLY_MILLIS = 4_999;
    private static final long DUE_MILLIS = 10_001;
    private static final long MONTH_MILLIS = 30 * 86_400_000L;
    /** The second clock soon exceeds an int, and a double cannot represent the third exactly. */
    private static final List<Long> START_MILLIS = List.of(0L, Integer.MAX_VALUE - 7_000L, (1L << 62) + 1);
    /** A coordinator may search all attempts for each request, so the rounds end after this many instructions. */
    private static final long MAX_ROUND_STEPS = 20_000_000;

    private enum Event {
        OLD_ATTEMPT_REPORTED,
        NEW_ATTEMPT_REPORTED,
        OTHER_TASK_REPORTED,
        TIMEOUT,
        REQUEST
    }

    /** A job in which each task is handed out {@code rounds} times. */
    private record Size(int maps, int reduces, int rounds) {}

    @Test
    @Check(id = "X6", title = "The coordinator meets every order of reports, exact deadlines, and large jobs")
    void extremes(MapReduceSolution solution, Schedules schedules) {
        List<Size> sizes = List.of(
                new Size(2, 2, 1),
                new Size(20, 20, 3),
                new Size(131, 2, 1),
                new Size(2, 131, 1),
                new Size(2, 2, 1_030));
        schedules.forEach(schedule -> {
            Explorer.everyCase(schedule, Orders.of(List.of(Event.values())), order -> {
                CoordinatorScript.play(solution, schedule, 2, 2, script -> inOrder(script, order));
                CoordinatorScript.play(solution, schedule, 0, 2, script -> inOrder(script, order));
            });
            Explorer.everyCase(schedule, START_MILLIS, start -> {
                for (int reported = 0; reported < 4; reported++) {
                    int index = reported;
                    CoordinatorScript.play(solution, schedule, 4, 4, start, script -> staggered(script, index));
                }
            });
            Explorer.everyCase(
                    schedule,
                    sizes,
                    size -> CoordinatorScript.play(
                            solution,
                            schedule,
                            size.maps(),
                            size.reduces(),
                            script -> reportOldest(script, size.rounds())));
        });
    }

    private static void inOrder(CoordinatorScript script, List<Event> order) {
        List<Task> old = script.takeAll();
        script.pass(DUE_MILLIS);
        Task again = script.take();
        int repeated = fileOf(old.getFirst()).equals(fileOf(again)) ? 0 : 1;
        for (Event event : order) {
            switch (event) {
                case OLD_ATTEMPT_REPORTED -> script.report(old.get(repeated));
                case NEW_ATTEMPT_REPORTED -> script.report(again);
                case OTHER_TASK_REPORTED -> script.report(old.get(1 - repeated));
                case TIMEOUT -> script.pass(DUE_MILLIS);
                case REQUEST -> script.ask();
            }
        }
        script.takeAll();
        script.pass(DUE_MILLIS);
        script.doAllDue();
    }

    private static String fileOf(Task task) {
        return task instanceof Task.MapTask map ? map.input() : ((Task.ReduceTask) task).output();
    }

    /** Four attempts begin 1 ms apart, and one is reported. Workers then ask in every millisecond around the limits. */
    private static void staggered(CoordinatorScript script, int reported) {
        for (int phase = 0; phase < 2; phase++) {
            List<Task> attempts = new ArrayList<>();
            for (int task = 0; task < 4; task++) {
                attempts.add(script.take());
                script.pass(1);
            }
            script.report(attempts.get(reported));
            script.pass(TOO_EARLY_MILLIS - 4);
            for (int limit = 0; limit < 4; limit++) {
                for (int millis = 0; millis < 7; millis++) {
                    script.takeAll();
                    script.pass(1);
                }
                script.pass(5_000 - 7);
            }
            script.pass(MONTH_MILLIS);
            script.takeAll();
            attempts.forEach(script::report);
        }
        script.ask();
    }

    /** Only the first attempt of each task is reported, and that takes a month. */
    private static void reportOldest(CoordinatorScript script, int rounds) {
        for (int phase = 0; phase < 2; phase++) {
            List<Task> oldest = script.takeAll();
            long steps = 0;
            for (int round = 1; round < rounds && steps < MAX_ROUND_STEPS; round++) {
                script.pass(DUE_MILLIS);
                steps += Work.of(() -> oldest.forEach(_ -> script.take())).steps();
            }
            script.pass(MONTH_MILLIS);
            script.take();
            oldest.subList(0, oldest.size() - 1).forEach(script::report);
            script.takeAll();
            script.report(oldest.getLast());
        }
        script.ask();
    }
}
