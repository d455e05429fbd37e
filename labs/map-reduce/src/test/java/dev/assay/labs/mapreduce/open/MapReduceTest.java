package dev.assay.labs.mapreduce.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.testbed.CoordinatorScript;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Examples to work with: three for the coordinator alone, then six for both halves. The testbed's monitors judge every
 * call, here as in the hidden tests, which try each kind of trouble at every call.
 */
@Part(id = "P", title = "Public tests")
final class MapReduceTest {
    @Test
    @Check(id = "P1", title = "The coordinator hands out two maps, then two reduces, and then says Exit",
            hint = "A phase ends when its last task is reported, not when it is handed out.")
    void phases(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 2, 2, script -> {
            List<Task> maps = script.takeAll();
            maps.forEach(script::report);
            List<Task> reduces = script.takeAll();
            reduces.forEach(script::report);
            script.ask();
        }));
    }

    @Test
    @Check(id = "P2", title = "A map without a report is handed out again after ten seconds",
            hint = "There is no timer, so check the clock when a worker asks for a task. The new attempt needs a new"
                    + " id.")
    void silence(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 1, 1, script -> {
            script.take();
            script.pass(4_000);
            script.ask();
            script.pass(7_000);
            script.doAllDue();
        }));
    }

    @Test
    @Check(id = "P3", title = "The report of a map arrives twice",
            hint = "Two reports of the same task count as one finished task.")
    void twice(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 2, 1, script -> {
            Task map = script.take();
            script.report(map);
            script.report(map);
            script.doAllDue();
        }));
    }

    @Test
    @Check(id = "P4", title = "One worker counts words",
            hint = "One append takes at most 20 pairs, and an output must be complete from the moment it exists.")
    void count(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(2, "one fish\ntwo fish", "fish " + Workload.words(45));
        schedules.forEach(schedule -> system(solution, schedule, workload, Faults.none())
                .start("a")
                .awaitResult()
                .requireNothingComputedTwice());
    }

    @Test
    @Check(id = "P5", title = "Two workers, one slow map, and more partitions than words",
            hint = "After Wait, sleep and ask again. A partition without keys still needs its files.")
    void idle(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(3, "one fish").withMillis(_ -> 2_000, _ -> 0);
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a", "b").awaitResult());
    }

    @Test
    @Check(id = "P6", title = "A worker dies while it writes the result of a reduce",
            hint = "The files of a crashed worker remain. Does the next attempt write to the same file?")
    void death(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = atTheLastOf(new Fault.CrashAfter(), "finished", "append");
            system(solution, schedule, Workload.wordCount(1, Workload.words(25)), faults)
                    .start("a")
                    .startAfter(15_000, "b")
                    .awaitResult();
        });
    }

    @Test
    @Check(id = "P7", title = "A worker pauses before it reports a reduce, and another one repeats the task",
            hint = "The output exists, but the coordinator does not know that yet. Which worker will tell it?")
    void pause(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = atTheLastOf(new Fault.Pause(25_000), "finished", "next", "finished");
            system(solution, schedule, Workload.wordCount(1, "one fish"), faults)
                    .start("a")
                    .startAfter(15_000, "b")
                    .awaitResult();
        });
    }

    @Test
    @Check(id = "P8", title = "A report is lost", hint = "Retry the report. Do not repeat the work.")
    void loss(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = atTheLastOf(new Fault.LostRequest(), "finished");
            system(solution, schedule, Workload.wordCount(1, "one fish"), faults)
                    .start("a")
                    .awaitResult()
                    .requireNothingComputedTwice();
        });
    }

    @Test
    @Check(id = "P9", title = "Keys whose hash codes are negative",
            hint = "In Java, % of a negative number can be negative, and Math.abs(Integer.MIN_VALUE) is negative too.")
    void negativeHashes(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(3, "herring mackerel sardine anchovy " + Workload.LEAST_HASH);
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a").awaitResult());
    }

    private static MapReduceSystem system(
            MapReduceSolution solution, Schedule schedule, Workload workload, Faults faults) {
        World world = new World(MapReduceSystem.setup(solution, schedule).withFaults(faults));
        return new MapReduceSystem(world, workload, solution, solution);
    }

    /** Waits for calls of these methods, one after the other; the last one has the fault. */
    private static Faults atTheLastOf(Fault fault, String... methods) {
        List<String> awaited = new ArrayList<>(List.of(methods));
        return call -> {
            if (awaited.isEmpty() || !call.operation().startsWith(awaited.getFirst())) {
                return Faults.NONE;
            }
            awaited.removeFirst();
            return awaited.isEmpty() ? fault : Faults.NONE;
        };
    }
}
