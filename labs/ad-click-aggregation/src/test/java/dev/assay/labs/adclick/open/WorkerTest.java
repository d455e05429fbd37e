package dev.assay.labs.adclick.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.AggregationWorker;
import dev.assay.labs.adclick.Assignment;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.WorkerPorts;
import dev.assay.labs.adclick.testbed.Ledger;
import dev.assay.labs.adclick.testbed.Owner;
import dev.assay.labs.adclick.testbed.RunningTotals;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Examples of the rules in {@link AggregationWorker}. The workers run your aggregator, if it is written. */
@Part(id = "P", title = "Public tests")
final class WorkerTest {
    /** With one click a second, every record produces a result. */
    private static final AdConfig CONFIG = new AdConfig(2_000, 0, 1_000, 0, 3_000, List.of());

    private static final int BURST = 70;
    /** The contract requires a checkpoint after 1,000 records; the rest leaves room for a batch. */
    private static final int MAX_RECORDS_WITHOUT_SAVE = 1_400;

    /** A log that grows. Each commit is compared with what the solution's own aggregator returns for its records. */
    private static final class Input {
        private final Site site;
        private final ClickAggregator model;
        private final List<List<Result>> due = new ArrayList<>();

        Input(AdClickSolution solution, Schedule schedule, Faults faults) {
            World.Setup setup = World.Setup.quiet(schedule, solution.getClass().getPackageName());
            site = new Site(
                    new World(setup.withLatency(Latency.millis(1, 3)).withFaults(faults)),
                    solution,
                    RunningTotals.unlessWritten(solution),
                    CONFIG,
                    1);
            model = RunningTotals.unlessWritten(solution).aggregator(CONFIG, 0);
            Ledger.watch(site, 0, due);
        }

        /** Appends records, and requires that they are committed within 30 s. */
        void append(int records) {
            for (int i = 0; i < records; i++) {
                long timeMs = 1_000L * due.size();
                Click click = new Click("imp-" + due.size(), 0, "ad-1", timeMs, null, null, null);
                LogEntry<LogEvent> entry = new LogEntry<>(0, due.size(), null, click, timeMs);
                due.add(model.accept(entry).results());
                site.load(List.of(entry));
            }
            site.awaitConsumed(0, 30_000);
        }

        void appendUntil(BooleanSupplier hasSaved) {
            for (int records = 0; !hasSaved.getAsBoolean(); records += BURST) {
                Require.that(
                        "checkpoints",
                        records < MAX_RECORDS_WITHOUT_SAVE,
                        "run() must save a checkpoint at least every 1,000 records, but saved none in 1,400.");
                append(BURST);
                site.runFor(20); // a save follows its commit
            }
        }
    }

    /** Injects the fault at the first call that each worker makes of an operation, and adds its name to the set. */
    private static Faults atFirst(String operation, Fault fault, Set<String> struck) {
        return call -> call.operation().startsWith(operation) && struck.add(call.instance()) ? fault : Faults.NONE;
    }

    @Test
    @Check(
            id = "P20",
            title = "A backlog is read in batches, and a single record is not kept waiting",
            hint = "Commit each batch that you have read, even if it is not full. Pass its results and the next offset"
                    + " to the same commit() call.",
            hintFor = {"progress", "results"})
    void batches(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Input input = new Input(solution, schedule, Faults.none());
            Owner owner = input.site.own(0, "worker");
            input.append(150);
            int calls = owner.instance().calls();
            Require.that(
                    "calls",
                    calls <= 75,
                    "With a backlog, run() may make one port call for every two records.",
                    "For a backlog of 150 records, run() may make 75 port calls, but it made " + calls
                            + ". Read and commit larger batches.");
            input.append(1);
            input.site.runFor(20_000);
            input.site.requireFewCheckpoints(owner);
        });
    }

    @Test
    @Check(
            id = "P21",
            title = "A worker crashes right after it has saved a checkpoint",
            hint = "Save a checkpoint only after its results are committed. Its offset is that of the first record"
                    + " that the snapshot does not include.",
            hintFor = "results")
    void checkpoint(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Set<String> crashed = new HashSet<>();
            Input input = new Input(solution, schedule, atFirst("save", new Fault.CrashAfter(), crashed));
            input.site.keepOwned(0, "worker");
            input.appendUntil(() -> !crashed.isEmpty());
            input.append(5);
        });
    }

    @Test
    @Check(
            id = "P22",
            title = "The first call of each kind fails",
            hint = "A commit that timed out may or may not have taken effect. Call committed() to find out, and commit"
                    + " again only if it has not. After Unavailable, commit again.",
            hintFor = {"results", "progress"})
    void timeouts(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Fault fault : List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Refused())) {
                Set<String> struck = new HashSet<>();
                Faults faults = call -> struck.add(call.operation().split(" ", 2)[0]) ? fault : Faults.NONE;
                Explorer.tryOne(schedule, () -> {
                    Input input = new Input(solution, schedule, faults);
                    input.site.own(0, "worker");
                    input.append(5);
                    input.append(5);
                    if (fault instanceof Fault.LostReply) {
                        input.appendUntil(() -> struck.contains("save"));
                        input.append(5);
                    }
                });
            }
        });
    }

    @Test
    @Check(id = "P23", title = "An old owner saves a checkpoint after a new owner has taken over")
    void takeover(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Set<String> paused = new HashSet<>();
            Input input = new Input(solution, schedule, atFirst("save", new Fault.Pause(5_000), paused));
            input.site.own(0, "old");
            input.appendUntil(() -> paused.contains("old"));
            // Both pause before their first save. The old owner's save arrives first, so the new one's conflicts.
            input.site.own(0, "new");
            input.site.runFor(100);
            input.appendUntil(() -> paused.contains("new"));
            input.site.runFor(6_000);
            input.append(5);
            input.site.runFor(2_000);
            input.site.requireFencedEnd(20_000);
        });
    }

    @Test
    @Check(id = "P31", title = "A worker saves few checkpoints, and refuses an invalid assignment")
    void conventions(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Input input = new Input(solution, schedule, Faults.none());
            Site site = input.site;
            Owner owner = site.own(0, "worker");
            input.append(600);
            site.requireFewCheckpoints(owner);

            Instance misused = site.world().instance("misused");
            WorkerPorts ports = new WorkerPorts(
                    site.clicks(),
                    site.clickTopic(),
                    site.results(),
                    site.resultTopic(),
                    site.checkpoints(),
                    misused.time());
            for (Assignment invalid : Arrays.asList(null, new Assignment(0, 0), new Assignment(1, 1))) {
                AggregationWorker worker = solution.worker(ports, CONFIG, RunningTotals.unlessWritten(solution));
                site.world()
                        .await(
                                misused.begin("run", () -> {
                                    Require.refused(
                                            "An invalid assignment",
                                            "run(" + invalid + ")",
                                            IllegalArgumentException.class,
                                            () -> worker.run(invalid));
                                    return null;
                                }),
                                10_000);
            }
        });
    }
}
