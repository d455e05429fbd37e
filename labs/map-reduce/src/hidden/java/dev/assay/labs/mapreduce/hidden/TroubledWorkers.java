package dev.assay.labs.mapreduce.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.labs.mapreduce.testbed.MapReduceSystem;
import dev.assay.labs.mapreduce.testbed.Trouble;
import dev.assay.labs.mapreduce.testbed.VaryingJob;
import dev.assay.labs.mapreduce.testbed.Workload;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The student's workers with the reference's coordinator, and one fault at each of their calls in turn. */
@Part(id = "C", title = "Workers under faults")
final class TroubledWorkers {
    /** The work grows with the square of the calls. A worker that appends pair by pair makes fewer than these. */
    private static final Predicate<PortCall> TRIED = call -> call.number() < 160;
    /** The worker goes on while the next attempt is at work or just done, or when the whole job is. */
    private static final List<Fault> PAUSES = List.of(new Fault.Pause(11_000), new Fault.Pause(25_000));
    /** With 41 keys one of two partitions takes two appends. */
    private static final Workload LONG_FILES = Workload.wordCount(2, Workload.words(41), Workload.words(4));
    private static final Workload SHORT_FILES = Workload.wordCount(2, Workload.words(4), Workload.words(3));

    private static Explorer explorer(MapReduceSolution solution, Schedule schedule) {
        return new Explorer(MapReduceSystem.setup(solution, schedule));
    }

    private static MapReduceSystem system(World world, Workload workload, MapReduceSolution solution) {
        return new MapReduceSystem(world, workload, Submission.reference(MapReduceSolution.class), solution);
    }

    @Test
    @Check(id = "C1", title = "A worker crashes at each call in turn, and another one takes over or replaces it",
            points = 8,
            keeps = "It tries a death at every call, with files of several appends; D4 meets deaths by chance.",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void deaths(MapReduceSolution solution, Schedules schedules) {
        // The replacement begins with the task that the dead worker began with, so names from a counter collide.
        Workload oneTaskAPhase = Workload.wordCount(1, Workload.words(4));
        schedules.forEach(schedule -> {
            Explorer explorer = explorer(solution, schedule);
            explorer.everyCallOf(TRIED, Trouble.DEATHS,
                    world -> system(world, LONG_FILES, solution).start("a", "b").awaitResult());
            explorer.everyCallOf(TRIED, Trouble.DEATHS,
                    world -> system(world, oneTaskAPhase, solution).startAndReplace(1_000, "a").awaitResult());
        });
    }

    @Test
    @Check(id = "C2", title = "A worker pauses at each call in turn, and resumes after its task was taken over",
            points = 7,
            keeps = "It tries a pause at every call, with files of several appends; D4 meets pauses by chance.",
            hint = "If the tests without faults pass, check your file names. The files of a crashed or paused"
                    + " attempt remain, so every name must contain the attempt's id. An output must get its name"
                    + " through rename, when it is complete.",
            hintFor = "result")
    void pauses(MapReduceSolution solution, Schedules schedules) {
        Workload workload = LONG_FILES.withMillis(_ -> 700, _ -> 0);
        schedules.forEach(schedule -> explorer(solution, schedule)
                .everyCallOf(TRIED, PAUSES, world -> system(world, workload, solution).start("a", "b").awaitResult()));
    }

    @Test
    @Check(id = "C3", title = "Each call of the coordinator in turn is lost, late, refused or unanswered", points = 5,
            keeps = "It tries each loss at every call, and asks that no work is repeated.")
    void losses(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> explorer(solution, schedule).everyCallOf(
                TRIED.and(Trouble::canBeLost), Trouble.LOSSES,
                world -> system(world, SHORT_FILES, solution).start("a").awaitResult().requireNoTaskRepeated()));
    }

    @Test
    @Check(
            id = "C4",
            title = "Map returns a different result each time, and a worker crashes or pauses at each call in turn",
            points = 6,
            hint = "Renaming makes one file appear at once, but a map writes several. Can the files in your"
                    + " report come from two attempts?",
            hintFor = "mixed")
    @AlsoRuns(stress = "WorkerStress#takeovers", schedules = 1, submitted = "worker")
    void varying(MapReduceSolution solution, Schedules schedules) {
        List<Fault> faults = List.of(new Fault.CrashAfter(), PAUSES.getLast());
        schedules.forEach(schedule -> explorer(solution, schedule).everyCallOf(TRIED, faults, world -> {
            VaryingJob job = new VaryingJob(12);
            job.awaitResult(system(world, job.workload(3), solution).start("a", "b"));
        }));
    }

    @Test
    @Check(id = "C5", title = "A request or a report fails 120 times in a row", points = 3)
    @AlsoRuns(stress = "JobStress#losses", schedules = 8, submitted = "worker")
    @AlsoRuns(stress = "WorkerStress#outages", schedules = 1, submitted = "worker")
    void outage(MapReduceSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (String method : List.of("next", "finished")) {
                for (Fault fault : List.of(new Fault.LostRequest(), new Fault.Refused())) {
                    // 120 tries of at most 200 + 1,000 ms end within half of the deadline.
                    Faults faults = Trouble.outage(method, fault, 120);
                    schedule.trial().runCase(() -> {
                        World world = new World(MapReduceSystem.setup(solution, schedule).withFaults(faults));
                        system(world, SHORT_FILES, solution).start("a").awaitResult();
                    });
                }
            }
        });
    }
}
