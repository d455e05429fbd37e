package dev.assay.labs.adclick.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.Filter;
import dev.assay.labs.adclick.Heartbeat;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.StoredRow;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.testbed.Ledger;
import dev.assay.labs.adclick.testbed.Owner;
import dev.assay.labs.adclick.testbed.RunningTotals;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.labs.adclick.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Short runs of workers and writers in which faults follow each other closely, so that they strike the recovery too. */
@Part(id = Part.STRESS, title = "Stress")
final class Storms {
    private static final int PARTITION = 1;
    private static final long PATIENCE_MILLIS = 600_000;
    private static final AdConfig CONFIG = new AdConfig(20, 0, 20, 0, 60, List.of(new Filter(1, "DE", null, null)));

    @Test
    @Check(
            id = "X12",
            title = "Takeovers and repeated faults, while the log is trimmed behind each checkpoint",
            schedules = 8)
    void workers(AdClickSolution solution, Schedules schedules) {
        Input plain = input(solution, 1);
        Input burst = input(solution, 300);
        schedules.forEach(schedule ->
                new WorkerRun(solution, schedule, schedule.choose(10, "burst") == 9 ? burst : plain).run());
    }

    private record Input(List<LogEntry<LogEvent>> log, List<List<Result>> due) {}

    /** Mostly heartbeats, which are cheap. The records 300 to 599 are clicks of one moment, and have no results. */
    private static Input input(AdClickSolution solution, int ads) {
        List<LogEntry<LogEvent>> log = new ArrayList<>();
        for (int i = 0; i < 7_000; i++) {
            boolean isBurst = i >= 300 && i < 600;
            long time = isBurst ? 300 : i;
            LogEvent event = isBurst
                    ? new Click("burst-" + i % ads, 0, "ad-" + i % ads, time, null, null, "DE")
                    : i % 7 == 0 ? new Click("imp-" + i / 10, 0, "ad-1", time, null, null, null) : new Heartbeat(time);
            log.add(new LogEntry<>(PARTITION, i, null, event, time));
        }
        return new Input(log, Pipeline.due(solution, CONFIG, log));
    }

    private static final class WorkerRun {
        private final Schedule schedule;
        private final Input input;
        private final Storm storm;
        private final Retention retention;
        private final Site site;
        private final Map<String, String> lastVerbs = new HashMap<>();
        private int loaded;

        WorkerRun(AdClickSolution solution, Schedule schedule, Input input) {
            this.schedule = schedule;
            this.input = input;
            int commitPermille = Draw.oneOf(schedule.stream("rates"), 30, 150, 400);
            storm = new Storm(
                    schedule,
                    call -> switch (Storm.verb(call)) {
                        case "save" -> 650;
                        case "commit" -> commitPermille;
                        case "read" -> call.index() < 5 ? 250 : 30;
                        case "open" -> 200;
                        default -> call.index() < 3 ? 250 : 600;
                    },
                    "open",
                    "load",
                    "read",
                    "commit",
                    "commit",
                    "committed",
                    "save");
            retention = new Retention(RunningTotals.unlessWritten(solution));
            site = new Site(
                    Pipeline.world(solution, schedule, Latency.millis(1, 4), storm), solution, retention, CONFIG, 2);
        }

        void run() {
            Ledger.watch(site, PARTITION, input.due());
            site.onCheckpoint((key, checkpoint) -> retention.seen(site, PARTITION, key, checkpoint));
            site.world().onCall(this::observe);
            site.results()
                    .onCommit(commit ->
                            Situation.LARGE_COMMIT.reachedIf(commit.values().size() > 1_000));
            storm.addRival(this::takeOver);
            if (schedule.choose(4, "stalled saves") == 3) {
                storm.beginWithStalledSaves(this::takeOver);
            }
            takeOver();
            // A worker that saves less often gets more records, so that it meets as many faults at its checkpoints.
            RandomStream random = schedule.stream("arrivals");
            while (loaded < 900 || (loaded < 3_600 && site.checkpoints().writes() < 3)) {
                load(Draw.oneOf(random, 1 + random.nextInt(40), 1 + random.nextInt(400)));
                site.runFor(random.nextInt(2_500));
            }
            storm.end(site, Situation.WORKER_STREAK);
            new FinalAudit(site::runFor)
                    .requireProgress(this::requireCheckpoint)
                    .requireProgress(() -> {
                        site.owners().getLast().instance().crash();
                        lastVerbs.clear();
                        consume(50);
                        site.requireFencedEnd(
                                site.owners().stream().anyMatch(one -> one.isFenced() && isRunning(one)) ? 20_000 : 0);
                    })
                    .runAfter(0);
        }

        private Request<?> takeOver() {
            return site.keepOwned(PARTITION, "worker " + site.owners().size()).run();
        }

        /** The first save after the faults may still meet a conflict, so this allows for two intervals. */
        private void requireCheckpoint() {
            consume(1);
            long writes = site.checkpoints().writes();
            for (int end = loaded + 2_500; site.checkpoints().writes() == writes; ) {
                Require.that(
                        "checkpoints",
                        loaded < end,
                        "After the faults had stopped, a worker saved no checkpoint for 2,500 records.");
                consume(100);
                site.runFor(1_000);
            }
        }

        private void load(int records) {
            site.load(input.log().subList(loaded, loaded + records));
            loaded += records;
        }

        /** Ends with a record that closes a window, because a worker need not commit a batch without results. */
        private void consume(int minRecords) {
            load(minRecords + Math.floorMod(1 - loaded - minRecords, (int) CONFIG.windowMs()));
            site.await(
                    "all records",
                    PATIENCE_MILLIS,
                    () -> site.results().position(site.resultTopic(), PARTITION) == loaded);
        }

        private static boolean isRunning(Owner owner) {
            return owner.run().state() == Request.State.RUNNING;
        }

        private void observe(PortCall call, CallOutcome outcome) {
            String verb = Storm.verb(call);
            String last = lastVerbs.put(call.instance(), outcome == CallOutcome.CRASH ? "crash" : verb);
            boolean startsOver = "read".equals(last) && (verb.equals("open") || verb.equals("load"));
            Situation.TRIMMED_BEHIND_COMMIT.reachedIf(startsOver
                    && call.instance().equals(site.owners().getLast().instance().name())
                    && retention.begin() < site.results().position(site.resultTopic(), PARTITION));
            if (verb.equals("read")) {
                long from = Long.parseLong(
                        call.operation().substring(call.operation().lastIndexOf(' ') + 1));
                Situation.TRIMMED_READ.reachedIf(outcome == CallOutcome.ANSWERED && from < retention.begin());
            } else if (verb.equals("committed")) {
                Situation.COMMITTED.reached(outcome);
            } else if (verb.equals("load") && "save".equals(last)) {
                Situation.RELOAD.reached(outcome);
            } else if (outcome != CallOutcome.ANSWERED
                    && site.owners().stream().filter(WorkerRun::isRunning).count() > 1) {
                switch (verb) {
                    case "open" -> Situation.OPEN.reached(outcome);
                    case "commit" -> Situation.COMMIT.reached(outcome);
                    case "save" -> Situation.SAVE.reached(outcome);
                    default -> {}
                }
            }
        }
    }

    @Test
    @Check(
            id = "X13",
            title = "Writers of two partitions race for a few similar rows, under repeated faults",
            schedules = 20)
    void writers(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("writers");
            int readPermille = Draw.oneOf(random, 0, 50, 250);
            Storm storm = new Storm(
                    schedule,
                    call -> Storm.verb(call).equals("write") ? 500 : readPermille,
                    "write",
                    "write",
                    "get",
                    "read");
            // A rival soon dies for good, so it cannot repair what the other writer has skipped because of it.
            Faults deaths = Faults.sometimes(schedule, 800, List.of(new Fault.CrashAfter()));
            Faults ofRivals = call -> Storm.verb(call).equals("write") ? deaths.at(call) : Faults.NONE;
            World world = Pipeline.world(
                    solution,
                    schedule,
                    Latency.millis(1, 4),
                    call -> call.instance().equals("worker")
                            ? Faults.NONE
                            : (call.instance().startsWith("rival") ? ofRivals : storm).at(call));
            Site site = new Site(world, solution, solution, CONFIG, 12);
            List<Integer> partitions =
                    Draw.oneOf(random, List.of(1), List.of(1), List.of(1, 1), List.of(1, 1), List.of(1, 1, 11));
            if (partitions.size() == 1) {
                storm.addRival(
                        () -> site.writeUntilDead(1, "rival " + world.calls().size()));
            }
            world.onCall((call, outcome) -> {
                if (partitions.size() == 2 && Storm.verb(call).equals("write")) {
                    Situation.WRITE.reached(outcome);
                }
            });
            for (int i = 0; i < partitions.size(); i++) {
                site.keepWriting(partitions.get(i), "writer " + i);
            }
            Instance worker = world.instance("worker");
            Map<String, StoredRow> expected = new TreeMap<>();
            String similarAd = Draw.from(random, RandomLog.similar("ad"));
            // If each commit takes a new row through its tiers, no later commit repairs a lost write.
            boolean hasRowPerCommit = random.chance(400);
            for (int step = 1; step <= 6; step++) {
                RandomStream own = schedule.stream("commit", step);
                int partition = Draw.from(own, partitions);
                boolean isBacklog = step == 2 && schedule.choose(20, "backlog") == 19;
                List<Result> results = new ArrayList<>();
                for (int i = isBacklog ? 1_100 : schedule.choose(5, "rows", step); i > 0; i--) {
                    RowKey key = isBacklog
                            ? new RowKey("ad-" + i, 0, 0)
                            : new RowKey(
                                    Draw.oneOf(own, "ad", "ad", similarAd),
                                    own.chance(150) ? 0 : 20,
                                    own.chance(150) ? 1 : 0);
                    Tier tier = own.chance(400)
                            ? Draw.oneOf(own, Tier.values())
                            : List.of(Tier.values()).get((step - 1) / 2);
                    if (hasRowPerCommit && !isBacklog) {
                        key = new RowKey("ad", CONFIG.windowMs() * step, 0);
                        tier = List.of(Tier.values()).get(Math.max(0, 3 - i));
                    }
                    // A key and a tier always have the same count, which a later tier may lower or repeat.
                    long count =
                            1L + schedule.stream(key.rowId(partition) + tier).nextInt(3);
                    boolean isRow = isBacklog ? i > 900 || i < 100 : own.chance(850);
                    results.add(isRow ? new Row(partition, key, tier, count) : new Progress(partition, step));
                    if (isRow) {
                        StoredRow highest = expected.merge(
                                key.rowId(partition),
                                new StoredRow(tier, count),
                                (old, next) -> next.tier().compareTo(old.tier()) > 0 ? next : old);
                        Situation.LOWER_TIER.reachedIf(highest.tier() != tier);
                    }
                }
                Pipeline.commit(site, worker, partition, step, results);
                site.runFor(Draw.oneOf(own, 20, 300, 1_500));
                Situation.WRITER_BACKLOG.reachedIf(results.size() > 1_000);
            }
            site.runFor(3_000);
            storm.end(site, Situation.WRITER_STREAK);
            for (long waited = 0;
                    waited < PATIENCE_MILLIS && !expected.equals(Pipeline.stored(site));
                    waited += 5_000) {
                site.runFor(5_000);
            }
            Map<String, StoredRow> stored = Pipeline.stored(site);
            Stream.concat(expected.keySet().stream(), stored.keySet().stream())
                    .forEach(id -> Require.about(id)
                            .matches(
                                    "stored",
                                    "The writer's run() did not store a row with its highest tier and that tier's count.",
                                    "The stored row " + id,
                                    expected.get(id),
                                    stored.get(id)));
        });
    }
}
