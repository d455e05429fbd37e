package dev.assay.labs.mapreduce.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.Task;
import dev.assay.labs.mapreduce.testbed.CoordinatorScript;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Trouble;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Examples of each rule. A test only says what happens, and the testbed's monitors check every call. The hidden tests
 * use the same monitors, and inject each kind of fault at every call.
 */
@Part(id = "P", title = "Public tests")
final class MapReduceTest {
    @Test
    @Check(id = "P1", title = "The coordinator hands out two maps, then two reduces, and then says Exit")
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
    @Check(id = "P2", title = "A map without a report is handed out again after ten seconds")
    void silence(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 1, 1, script -> {
            script.take();
            script.pass(schedule.isRevised("shortest timeout") ? 4_999 : 4_000);
            script.ask();
            script.pass(7_000);
            script.doAllDue();
        }));
    }

    @Test
    @Check(id = "P3", title = "The report of a map arrives twice",
            hint = "Any attempt can be reported at any time and any number of times, even after the job has"
                    + " ended. next() must return a task, Wait or Exit.",
            hintFor = "API")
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
            hint = "Map every pair of the input, choose the partition by the produced key alone, and report the"
                    + " files in partition order. Write every pair, under names with the attempt's id and the"
                    + " partition. Call reduce once for each key of this task, with the values from all its files.",
            hintFor = "result")
    void count(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(2, "one fish\ntwo fish", "fish " + Workload.words(45));
        schedules.forEach(schedule -> system(solution, schedule, workload, Faults.none())
                .start("a")
                .awaitResult()
                .requireNothingComputedTwice());
    }

    @Test
    @Check(id = "P5", title = "Two workers, one slow map, and more partitions than words")
    void idle(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(3, "one fish").withMillis(_ -> 2_000, _ -> 0);
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a", "b").awaitResult());
    }

    @Test
    @Check(id = "P6", title = "A worker dies while it writes the result of a reduce",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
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
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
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
    @Check(id = "P8", title = "A report is lost")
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
            hint = "If other jobs work, check negative hash codes. In Java, % of a negative number can be"
                    + " negative, and so is Math.abs(Integer.MIN_VALUE). Use Math.floorMod.",
            hintFor = "result")
    void negativeHashes(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(3, "herring mackerel sardine anchovy " + Workload.LEAST_HASH);
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a").awaitResult());
    }

    @Test
    @Check(id = "P10", title = "Tasks are reported out of order, and every worker gets Exit")
    void outOfOrder(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 2, 3, script -> {
            List<Task> maps = script.takeAll();
            script.report(maps.getLast());
            script.ask();
            script.report(maps.getFirst());
            script.takeAll().reversed().forEach(script::report);
            script.ask();
            script.ask();
        }));
    }

    @Test
    @Check(id = "P11", title = "Reports arrive again during the reduces, and after the job has ended",
            hint = "Any attempt can be reported at any time and any number of times, even after the job has"
                    + " ended. next() must return a task, Wait or Exit.",
            hintFor = "API")
    void lateReports(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 1, 2, script -> {
            Task map = script.take();
            script.report(map);
            List<Task> reduces = script.takeAll();
            script.report(map);
            for (Task reduce : reduces.reversed()) {
                script.report(reduce);
                script.report(reduce);
                script.ask();
            }
        }));
    }

    @Test
    @Check(id = "P12", title = "A job without inputs starts with its reduce")
    void noInputs(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 0, 1, CoordinatorScript::doAllDue));
    }

    @Test
    @Check(id = "P13", title = "Each unreported reduce times out ten seconds after its own latest attempt")
    void timeoutsOfReduces(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 1, 3, script -> {
            script.report(script.take()); // the map
            script.report(script.take()); // one reduce, which must stay done
            script.take();
            script.pass(3_000);
            script.take();
            script.pass(7_001);
            script.takeAll();
            script.pass(10_001);
            script.doAllDue();
        }));
    }

    @Test
    @Check(id = "P14", title = "The old attempt of a map is reported first, and the new one between two reduces")
    void twoAttempts(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CoordinatorScript.play(solution, schedule, 1, 2, script -> {
            Task first = script.take();
            script.pass(10_001);
            Task second = script.take();
            script.report(first);
            script.take();
            script.report(second);
            script.doAllDue();
        }));
    }

    @Test
    @Check(id = "P15", title = "Keys that are empty, or differ only in case or spaces",
            hint = "Treat keys and values as arbitrary strings: do not trim, skip or merge them. Choose the"
                    + " partition by the key alone, and call reduce once for each key, with all its values.",
            hintFor = "result")
    void unusualKeys(MapReduceSolution solution, Schedules schedules) {
        Workload workload =
                listing(1, new Pair("", "a"), new Pair("fish", "b"), new Pair("Fish", "c"), new Pair(" fish", "d"));
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a").awaitResult());
    }

    @Test
    @Check(id = "P16", title = "Values and results that are empty, and pairs that are equal",
            hint = "Treat keys and values as arbitrary strings: do not trim, skip or merge them. Choose the"
                    + " partition by the key alone, and call reduce once for each key, with all its values.",
            hintFor = "result")
    void unusualValues(MapReduceSolution solution, Schedules schedules) {
        Workload workload =
                listing(3, new Pair("fish", ""), new Pair("fish", "y"), new Pair("fish", "y"), new Pair("empty", "z"));
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a").awaitResult());
    }

    /** A job whose map returns its argument. Its reduce lists the values, but returns "" for the key "empty". */
    private static Workload listing(int partitions, Pair... input) {
        return Workload.wordCount(partitions)
                .withInputs(List.of(List.of(input)))
                .withFunctions((key, value) -> List.of(new Pair(key, value)),
                        (key, values) -> key.equals("empty") ? "" : "[" + Workload.joined(values) + "]");
    }

    @Test
    @Check(id = "P17", title = "Two workers write files at the same time",
            hint = "If jobs with one worker work, check that workers that run at the same time use different"
                    + " file names, and put a key into the same partition. An attempt's id can be any long.",
            hintFor = "result")
    void inStep(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(2, "one fish", "two fish");
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).withWideIds().start("a", "b").awaitResult());
    }

    @Test
    @Check(id = "P18", title = "A request for a task is lost, and then the coordinator is unavailable")
    void lostRequest(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.LostRequest(), 1, new Fault.Refused()));
            system(solution, schedule, Workload.wordCount(1, "one fish"), faults).start("a").awaitResult();
        });
    }

    @Test
    @Check(id = "P19", title = "The coordinator is unavailable for three reports in a row")
    void refusedReports(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Trouble.outage("finished", new Fault.Refused(), 3);
            system(solution, schedule, Workload.wordCount(1, "one fish"), faults)
                    .start("a")
                    .awaitResult()
                    .requireNothingComputedTwice();
        });
    }

    @Test
    @Check(id = "P20", title = "A worker crashes while it writes the files of a map",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void crashInMap(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = atTheLastOf(new Fault.CrashAfter(), "append");
            system(solution, schedule, Workload.wordCount(1, "one fish"), faults)
                    .startAndReplace(11_000, "a")
                    .awaitResult();
        });
    }

    @Test
    @Check(id = "P21", title = "A worker pauses in a reduce, and resumes after another one has created the output",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void pauseInReduce(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (String method : List.of("append", "rename")) {
                Faults faults = atTheLastOf(new Fault.Pause(25_000), "finished", method);
                Explorer.tryOne(schedule, () -> system(solution, schedule, Workload.wordCount(1, "one fish"), faults)
                        .start("a")
                        .startAfter(15_000, "b")
                        .awaitResult());
            }
        });
    }

    @Test
    @Check(id = "P22", title = "A map takes twelve seconds on every worker",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void slowMap(MapReduceSolution solution, Schedules schedules) {
        Workload workload = Workload.wordCount(1, "one fish").withMillis(_ -> 12_000, _ -> 0);
        schedules.forEach(schedule ->
                system(solution, schedule, workload, Faults.none()).start("a", "b").awaitResult());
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
