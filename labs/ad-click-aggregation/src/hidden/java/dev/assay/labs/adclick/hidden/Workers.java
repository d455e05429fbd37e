package dev.assay.labs.adclick.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.testbed.Owner;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Workers of one partition, on the reference's aggregators: who counts wrongly has lost those points in part A. Every
 * commit is judged at its moment.
 */
@Part(id = "C", title = "The exactly-once worker")
final class Workers {
    @Test
    @Check(
            id = "C1",
            title = "A crash before or after any port call",
            points = 3,
            hint = "Commit the results and the offset together, and save a checkpoint only after its commit. After a"
                    + " restart, reread the records since the checkpoint and suppress the results that were already"
                    + " committed.",
            hintFor = "results",
            keeps = "every single crash, before chance chooses pairs of them")
    void crashes(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Scene scene = Scene.of(solution, schedule, 430);
            new Explorer(Scene.setup(solution, schedule))
                    .everyCall(List.of(new Fault.CrashBefore(), new Fault.CrashAfter()), world -> scene.run(world, schedule));
        });
    }

    @Test
    @Check(
            id = "C2",
            title = "A timeout at any port call, which took effect, had no effect, or takes effect later",
            points = 4,
            hint = "After Unavailable, repeat the commit. After OutcomeUnknown, call committed(), and repeat the"
                    + " commit only if it has not taken effect.",
            hintFor = "results")
    void timeouts(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Scene scene = Scene.of(solution, schedule, 430);
            new Explorer(Scene.setup(solution, schedule))
                    .everyCall(
                            List.of(
                                    new Fault.LostRequest(),
                                    new Fault.LostReply(),
                                    new Fault.LateEffect(1_050),
                                    new Fault.Refused()),
                            world -> scene.run(world, schedule));
        });
    }

    @Test
    @Check(
            id = "C3",
            title = "Many crashes and many timeouts",
            points = 3,
            schedules = 24,
            hint = "Commit exactly the results of the records from the committed offset on, also after a crash during"
                    + " recovery.",
            hintFor = "results")
    void storms(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Scene scene = Scene.of(solution, schedule, 450);
            List<Fault> kinds = new ArrayList<>(Fault.COMMON);
            kinds.add(new Fault.LateEffect(1_050));
            kinds.add(new Fault.Pause(2_500));
            Explorer.seeds(schedule, Scene.setup(solution, schedule), 140, kinds, scene::grow);
        });
    }

    /**
     * The first owner is frozen before its call k until the second has made so many calls; then both run, or the second
     * dies.
     */
    private static Site frozen(Scene scene, Schedule schedule, int k, int calls, boolean dies) {
        Site[] site = new Site[1];
        Fault freeze = new Fault.PauseFor(() -> site[0].own(0, "second").run(), dies ? 60_000 : 6L * calls);
        Faults faults = call -> {
            if (Scene.isCall(call, "first", k)) {
                return freeze;
            }
            return dies && Scene.isCall(call, "second", calls) ? new Fault.CrashBefore() : Faults.NONE;
        };
        World world = new World(Scene.setup(scene.solution(), schedule).withFaults(faults));
        site[0] = scene.site(world).load(scene.log());
        site[0].own(0, "first");
        return site[0];
    }

    /** How many calls a worker makes for the whole log, when nothing goes wrong. */
    private static int callsOf(Scene scene, Schedule schedule) {
        World world = new World(Scene.setup(scene.solution(), schedule));
        Site site = scene.site(world).load(scene.log());
        Owner owner = site.own(0, "first");
        site.awaitConsumed(0, Scene.LONG_ENOUGH);
        return owner.instance().calls();
    }

    @Test
    @Check(
            id = "C4",
            title = "A paused owner resumes after a newer owner has taken over",
            points = 4,
            keeps = "It tests fencing on its own, without the truncated log of C5.",
            hint = "A new owner must continue at the committed offset, which may lie inside a batch of an earlier"
                    + " owner.",
            hintFor = "results")
    void zombies(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Scene scene = Scene.of(solution, schedule, 430);
            int calls = callsOf(scene, schedule);
            int[] some = {5, 12, 25, 40, 4_000};
            for (int k = 0; k < calls; k++) {
                thawsAndIsFenced(scene, schedule, k, some[k % some.length]);
                bothRun(scene, schedule, k, 2 + k * 7 % 40);
            }
            // A checkpoint of the first one comes after the second one has loaded one, and before it saves one.
            for (int k : scene.saves(schedule)) {
                for (int early = 1; early <= 14; early++) {
                    bothRun(scene, schedule, k, early);
                }
            }
            for (int burst : new int[] {37, 41, 47}) {
                try {
                    Explorer.tryOne(schedule, () -> takeoverWithOtherBatches(scene, schedule, burst));
                } catch (Violation violation) {
                    String situation = "an old owner saved a checkpoint after a newer owner had committed part of its"
                            + " last batch and crashed";
                    throw violation.during(situation, situation);
                }
            }
        });
    }

    /**
     * Records arrive in bursts until the first owner pauses before a save. The second owner finds a backlog, so its
     * batches end at other offsets. It cannot save, and it crashes after its first commit.
     */
    private static void takeoverWithOtherBatches(Scene scene, Schedule schedule, int burst) {
        boolean[] hasPaused = new boolean[1];
        Faults faults = call -> {
            boolean isSave = call.operation().startsWith("save");
            if (call.instance().equals("second")) {
                boolean isCommit = call.operation().startsWith("commit ");
                return isSave ? new Fault.Refused() : isCommit ? new Fault.CrashAfter() : Faults.NONE;
            }
            boolean pauses = isSave && !hasPaused[0] && call.instance().equals("first");
            hasPaused[0] |= pauses;
            return pauses ? new Fault.Pause(20_000) : Faults.NONE;
        };
        Site site = scene.site(new World(Scene.setup(scene.solution(), schedule).withFaults(faults)));
        site.own(0, "first");
        List<LogEntry<LogEvent>> log = scene.log();
        int loaded = 0;
        for (; !hasPaused[0] && loaded + burst < log.size(); loaded += burst) {
            site.load(log.subList(loaded, loaded + burst)).runFor(1_500);
        }
        Owner second = site.own(0, "second");
        site.runFor(25_000);
        if (second.run().state() == Request.State.RUNNING) {
            second.instance().crash();
        }
        site.load(log.subList(loaded, log.size())).own(0, "third");
        site.awaitConsumed(0, Scene.LONG_ENOUGH);
    }

    private static void told(Schedule schedule, int k, String what, Runnable run) {
        try {
            Explorer.tryOne(schedule, run);
        } catch (Violation violation) {
            throw violation.during(
                    "an owner was paused before a port call while a newer one took over",
                    "the first owner was frozen before its call " + k + "; " + what);
        }
    }

    private static void thawsAndIsFenced(Scene scene, Schedule schedule, int k, int calls) {
        told(
                schedule,
                k,
                "the second one died after " + calls + " calls, then the first one went on, then a third one started",
                () -> {
                    Site site = frozen(scene, schedule, k, calls, true);
                    site.runFor(70_000);
                    site.own(0, "third");
                    site.awaitConsumed(0, Scene.LONG_ENOUGH);
                    site.runFor(5_000);
                });
    }

    private static void bothRun(Scene scene, Schedule schedule, int k, int calls) {
        told(schedule, k, "the second one had made about " + calls + " calls when the first one went on", () -> {
            Site site = frozen(scene, schedule, k, calls, false);
            site.awaitConsumed(0, Scene.LONG_ENOUGH);
            site.runFor(20_000);
            site.owners().getLast().instance().crash();
            site.own(0, "third");
            site.requireFencedEnd(20_000);
        });
    }

    @Test
    @Check(
            id = "C6",
            title = "Efficiency: few checkpoints, few calls, and rows on time",
            points = 2,
            hint = "Commit each batch that you have read, even if it is not full.",
            hintFor = "time")
    void economy(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Scene scene = Scene.of(solution, schedule, 3_000);
            World world = new World(Scene.setup(solution, schedule));
            Site site = scene.site(world).load(scene.log());
            Owner owner = site.own(0, "first");
            site.awaitConsumed(0, Scene.LONG_ENOUGH);
            site.requireFewCheckpoints(owner);
            int calls = owner.instance().calls();
            int most = scene.log().size() / 2;
            Require.that(
                    "calls",
                    calls <= most,
                    "With a backlog, a worker made more than one port call for every two records.",
                    "For a backlog of " + scene.log().size() + " records, run() may make " + most + " port calls, but"
                            + " it made " + calls + ".");
            fresh(solution, schedule);
        });
    }

    /**
     * Records come as time goes on, slowly, at first without any pause: their rows are there soon. In the end none
     * comes.
     */
    private static void fresh(AdClickSolution solution, Schedule schedule) {
        Scene scene = Scene.of(solution, schedule.part("fresh"), 220);
        World world = new World(Scene.setup(solution, schedule));
        Site site = scene.site(world);
        Owner owner = site.own(0, "first");
        for (int i = 0; i < scene.log().size(); i++) {
            LogEntry<LogEvent> entry = scene.log().get(i);
            site.clicks().write(site.clickTopic(), 0, entry.value(), entry.timestamp());
            if (i < 100) {
                site.runFor(700);
                Require.that(
                        "time",
                        hasRows(scene, site, i - 43),
                        "While records kept trickling in, a row was not committed within 30 s after its last record.");
            } else if (i % 10 == 9 || !scene.due().get(i).isEmpty()) {
                int last = i;
                site.await("the rows of a new record", 30_000, () -> hasRows(scene, site, last));
            } else {
                site.runFor(700);
            }
        }
        site.runFor(60_000);
        site.requireFewCheckpoints(owner);
    }

    /** Whether what is due up to a record is committed. */
    private static boolean hasRows(Scene scene, Site site, int last) {
        int due = scene.due().subList(0, Math.max(0, last + 1)).stream().mapToInt(List::size).sum();
        return site.results().entries(site.resultTopic(), 0).size() >= due;
    }

    @Test
    @Check(
            id = "C7",
            title = "Workers on random logs, under random faults and takeovers",
            points = 2,
            schedules = 0,
            keeps = "generated settings and logs")
    @AlsoRuns(stress = "Pipeline#workers", schedules = 4, submitted = "worker")
    @AlsoRuns(stress = "Pipeline#takeover", schedules = 3, submitted = "worker")
    void randomWorkers() {}
}
