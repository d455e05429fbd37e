package dev.assay.labs.adclick.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.StoredRow;
import dev.assay.labs.adclick.Tables;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.testbed.Ledger;
import dev.assay.labs.adclick.testbed.Owner;
import dev.assay.labs.adclick.testbed.RunningTotals;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Workers and writers under random faults, restarts and changes of owner. Every commit is checked as it happens. */
@Part(id = Part.STRESS, title = "Stress")
final class Pipeline {
    private static final long PATIENCE_MILLIS = 300_000;

    static World world(AdClickSolution solution, Schedule schedule, Latency latency, Faults faults) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(latency)
                .withFaults(faults));
    }

    private static FaultSwarm swarm(Schedule schedule, String... ports) {
        RandomStream random = schedule.stream("kinds of faults");
        List<Fault> kinds = new ArrayList<>(Fault.COMMON);
        kinds.addAll(List.of(
                new Fault.Refused(),
                new Fault.LateEffect(random.nextLong(1_001, 6_000)),
                new Fault.Pause(random.nextLong(5, 5_000))));
        FaultSwarm swarm = new FaultSwarm(schedule);
        for (String port : ports) {
            swarm.on(port, port.equals("checkpoints") ? 1_000 : 400, kinds);
        }
        return swarm;
    }

    /** The results of each record, by the solution's own aggregator: a wrong count is not the worker's mistake. */
    static List<List<Result>> due(AdClickSolution solution, AdConfig config, List<LogEntry<LogEvent>> log) {
        ClickAggregator aggregator = RunningTotals.unlessWritten(solution)
                .aggregator(config, log.getFirst().partition());
        return log.stream().map(entry -> aggregator.accept(entry).results()).toList();
    }

    /** A random log for a partition, whose commits are watched from now on. */
    private static List<LogEntry<LogEvent>> watchedLog(
            AdClickSolution solution, Site site, RandomLog source, RandomStream random, int partition, int records) {
        List<LogEntry<LogEvent>> log = source.entries(random, partition, records);
        Ledger.watch(site, partition, due(solution, source.config, log));
        return log;
    }

    @Test
    @Check(
            id = "X7",
            title = "A worker while ports fail, processes pause or crash, and newer owners take over",
            schedules = 6,
            hint = "Commit each result once, and call committed() after a timeout. A restarted worker also relies on"
                    + " your snapshot() and restored(), so make sure that X1 passes.",
            hintFor = "results")
    void workers(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workers");
            FaultSwarm swarm = swarm(schedule, "clicks", "results", "checkpoints");
            RandomLog source = new RandomLog(random);
            Site site = new Site(
                    world(solution, schedule, Latency.millis(1, 4), swarm),
                    solution,
                    RunningTotals.unlessWritten(solution),
                    source.config,
                    1);
            List<LogEntry<LogEvent>> log = watchedLog(solution, site, source, random, 0, 700);
            swarm.start();
            site.keepOwned(0, "worker 0");
            for (int loaded = 0, step = 1; loaded < log.size(); step++) {
                RandomStream own = schedule.stream("step", step);
                int end = Math.min(log.size(), loaded + Draw.scaled(own, 1, 150));
                site.load(log.subList(loaded, end));
                loaded = end;
                site.runFor(Draw.scaled(own, 0, 3_000));
                switch (schedule.choose(9, "owner", step)) {
                    case 1, 2 -> site.keepOwned(0, "worker " + step);
                    case 3 -> crash(site.owners().getLast());
                    default -> {}
                }
            }
            site.runFor(swarm.stop());
            site.awaitConsumed(0, PATIENCE_MILLIS);
            site.requireFencedEnd(20_000);
        });
    }

    private static void crash(Owner owner) {
        if (owner.run().state() == Request.State.RUNNING) {
            owner.instance().crash();
        }
    }

    @Test
    @Check(
            id = "X8",
            title = "Two workers with a backlog, a restart, and records that trickle in",
            hint = "Work in batches, commit what you have without waiting for more, and save a checkpoint for each"
                    + " partition every few hundred records.",
            hintFor = {"calls", "time", "checkpoints", "again"})
    void economy(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("economy");
            RandomLog source = new RandomLog(random);
            Site site = new Site(
                    world(solution, schedule, Latency.millis(1, 4), Faults.none()),
                    solution,
                    RunningTotals.unlessWritten(solution),
                    source.config,
                    2);
            List<LogEntry<LogEvent>> backlog =
                    watchedLog(solution, site, source, random, 0, 1_200 + random.nextInt(1_800));
            List<LogEntry<LogEvent>> trickle = watchedLog(solution, site, source, random, 1, 260);
            Owner busy = site.keepOwned(0, "busy");
            Owner idle = site.keepOwned(1, "idle");
            site.load(backlog).awaitConsumed(0, PATIENCE_MILLIS);
            int calls = busy.instance().calls();
            Require.that(
                    "calls",
                    calls <= backlog.size() / 2,
                    "With a backlog, a worker made more than one port call for every two records.",
                    "For a backlog of " + backlog.size() + " records, run() may make " + backlog.size() / 2 + " port"
                            + " calls, but it made " + calls + ".");
            site.requireFewCheckpoints(busy);
            trickle(site, trickle, due(solution, source.config, trickle), random);
            site.runFor(30_000);
            site.requireFewCheckpoints(idle);
            List.of(busy, idle).forEach(Pipeline::crash);
            site.runFor(10_000);
            site.owners().forEach(Owner::requireShortReplay);
        });
    }

    /** Loads records one by one at a steady pace, and later in bursts. Every row must be committed within 30 s. */
    private static void trickle(
            Site site, List<LogEntry<LogEvent>> log, List<List<Result>> results, RandomStream random) {
        int gapMillis = 500 + random.nextInt(400);
        for (int loaded = 0; loaded < log.size(); ) {
            boolean isSteady = loaded < 70;
            int end = Math.min(log.size(), loaded + (isSteady ? 1 : 1 + random.nextInt(40)));
            site.load(log.subList(loaded, end));
            loaded = end;
            int due = IntStream.range(0, isSteady ? end - 1 - 30_000 / gapMillis : end)
                    .map(i -> results.get(i).size())
                    .sum();
            BooleanSupplier isCommitted =
                    () -> site.results().entries(site.resultTopic(), 1).size() >= due;
            site.world().runUntil(isCommitted, isSteady ? 0 : 30_000);
            site.require();
            Require.that(
                    "time", isCommitted.getAsBoolean(), "A row was not committed within 30 s after its last record.");
            site.runFor(gapMillis);
        }
    }

    @Test
    @Check(
            id = "X9",
            title = "An owner pauses at a random call while a newer one takes over",
            schedules = 10,
            hint =
                    "Open the partition before you load the checkpoint. After a VersionConflict, reload the version and keep saving, but never"
                            + " replace a newer checkpoint with an older one.",
            hintFor = "again")
    void takeover(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("takeover");
            String port = Draw.oneOf(random, "checkpoints", "checkpoints", "checkpoints", "results", "clicks");
            int[] callsLeft = {1 + random.nextInt(3)};
            Fault pause = new Fault.Pause(Draw.oneOf(random, 10 + random.nextInt(40), 10_000));
            Fault slowOpen = random.chance(250) ? new Fault.Pause(5_000) : Faults.NONE;
            Faults faults = call -> {
                if (call.instance().equals("first")) {
                    return call.port().equals(port) && callsLeft[0]-- == 0 ? pause : Faults.NONE;
                }
                return call.operation().startsWith("open") ? slowOpen : Faults.NONE;
            };
            RandomLog source = new RandomLog(random);
            Site site = new Site(
                    world(solution, schedule, Latency.millis(1, 4), faults),
                    solution,
                    RunningTotals.unlessWritten(solution),
                    source.config,
                    1);
            site.load(watchedLog(solution, site, source, random, 0, 2_000));
            site.own(0, "first");
            site.world().runUntil(() -> callsLeft[0] < 0, 10_000);
            Owner second = site.own(0, "second");
            site.awaitConsumed(0, PATIENCE_MILLIS);
            site.runFor(16_000);
            crash(second);
            Owner third = site.own(0, "third");
            site.runFor(10_000);
            if (Conventions.areEnforced()) { // of the graded tests, only C5 charges for a long replay
                second.requireShortReplay();
                third.requireShortReplay();
            }
        });
    }

    @Test
    @Check(id = "X17", title = "Many owners in a row crash after a few records each")
    void shortLives(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // 90 records are fewer than the shortest checkpoint interval that the contract allows.
            for (int records : List.of(90, Draw.scaled(schedule.stream("life"), 150, 950))) {
                Explorer.tryOne(schedule, () -> restartEvery(solution, schedule, records));
            }
        });
    }

    /** Owners crash only when they are idle, because a series of crashes before a due save defeats correct workers. */
    private static void restartEvery(AdClickSolution solution, Schedule schedule, int records) {
        RandomStream random = schedule.stream("short lives", records);
        RandomLog source = new RandomLog(random);
        int[] idleCallsLeft = {-1};
        Faults faults =
                call -> call.port().equals("clicks") && idleCallsLeft[0]-- == 0 ? new Fault.CrashBefore() : Faults.NONE;
        World world = world(solution, schedule, Latency.millis(1, 4), faults);
        Site site = new Site(world, solution, RunningTotals.unlessWritten(solution), source.config, 1);
        List<LogEntry<LogEvent>> log = watchedLog(solution, site, source, random, 0, 2_200);
        for (int from = 0; from < log.size(); from += records) {
            int end = Math.min(log.size(), from + records);
            idleCallsLeft[0] = -1;
            Owner owner = site.load(log.subList(from, end)).own(0, "worker " + from / records);
            world.runUntil(() -> owner.firstOffsetRead() + owner.entriesRead() >= end, PATIENCE_MILLIS);
            idleCallsLeft[0] = 2;
            world.runUntil(() -> owner.run().state() != Request.State.RUNNING, PATIENCE_MILLIS);
            site.require();
            try {
                owner.requireShortReplay();
            } catch (Violation violation) {
                throw violation.withHint("Count the records since the stored checkpoint, not since this run began.");
            }
            crash(owner);
        }
    }

    @Test
    @Check(
            id = "X10",
            title = "Writers while ports fail and writes take effect late",
            schedules = 6,
            hint = "Set rows instead of adding to them, never lower a tier, and move the position only with or after"
                    + " the rows.",
            hintFor = "stored")
    void writers(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("writers");
            FaultSwarm swarm = swarm(schedule, "results", "database");
            World world = world(
                    solution,
                    schedule,
                    Latency.millis(1, 4),
                    call -> call.instance().equals("worker") ? Faults.NONE : swarm.at(call));
            Site site = new Site(world, solution, solution, AdConfig.standard(List.of()), 2);
            int partition = random.nextInt(2);
            swarm.start();
            for (int writer = random.nextInt(2); writer >= 0; writer--) {
                site.keepWriting(partition, "writer " + writer);
            }
            Instance worker = world.instance("worker");
            Map<String, StoredRow> expected = new TreeMap<>();
            for (int step = 1; step <= 10; step++) {
                if (schedule.choose(6, "commit", step) > 0) {
                    RandomStream own = schedule.stream("commit", step);
                    List<Result> results = results(own, partition, step, expected);
                    commit(site, worker, partition, step, results);
                    site.runFor(20 + Draw.scaled(own, 0, 2_000));
                }
            }
            site.runFor(swarm.stop());
            world.runUntil(() -> expected.equals(stored(site)), PATIENCE_MILLIS);
            site.runFor(5_000);
            Require.matches(
                    "stored",
                    "The writer's run() did not store exactly the rows of the results, each with its"
                            + " highest tier and that tier's count.",
                    "The table of rows, each with its highest tier and that tier's count,",
                    expected,
                    stored(site));
        });
    }

    /** Rows of a few keys in any order of tiers. A key and a tier always have the same count. */
    @SuppressWarnings("EnumOrdinal") // any numbering will do
    private static List<Result> results(RandomStream random, int partition, int step, Map<String, StoredRow> highest) {
        List<Result> results = new ArrayList<>();
        for (int i = Draw.scaled(random, 1, 16); i > 0; i--) {
            int ad = step + random.nextInt(4);
            Tier tier = Draw.oneOf(random, Tier.FAST, Tier.FAST, Tier.FINAL, Tier.FINAL, Tier.BATCH);
            Row row = new Row(
                    partition, new RowKey("ad-" + ad, 60_000, ad % 2), tier, 1 + (ad + 2L * tier.ordinal()) % 5);
            results.add(random.chance(150) ? new Progress(partition, step) : row);
            if (results.getLast().equals(row)) {
                highest.merge(
                        row.key().rowId(partition),
                        new StoredRow(tier, row.count()),
                        (old, next) -> next.tier().compareTo(old.tier()) > 0 ? next : old);
            }
        }
        return results;
    }

    static Map<String, StoredRow> stored(Site site) {
        Map<String, StoredRow> rows = new TreeMap<>();
        site.database().rows(Tables.ROWS).forEach(row -> rows.put(row.id(), row.value()));
        return rows;
    }

    static void commit(Site site, Instance worker, int partition, long position, List<Result> results) {
        worker.begin("commit", () -> {
            site.results().open(site.resultTopic(), partition, 1);
            site.results().commit(site.resultTopic(), partition, 1, position, results);
            return null;
        });
    }
}
