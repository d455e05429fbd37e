package dev.assay.labs.adclick.open;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.AdCount;
import dev.assay.labs.adclick.Aggregators;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.ClickCube;
import dev.assay.labs.adclick.ClickPartitioner;
import dev.assay.labs.adclick.ClickResponse;
import dev.assay.labs.adclick.Correction;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.Estimates;
import dev.assay.labs.adclick.Filter;
import dev.assay.labs.adclick.Heartbeat;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Reducer;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Split;
import dev.assay.labs.adclick.StoredRow;
import dev.assay.labs.adclick.Tables;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.TopN;
import dev.assay.labs.adclick.Verdict;
import dev.assay.labs.adclick.testbed.Entrance;
import dev.assay.labs.adclick.testbed.MemoryTable;
import dev.assay.labs.adclick.testbed.NaiveCube;
import dev.assay.labs.adclick.testbed.RunningTotals;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first examples of each step. The hidden tests check the same rules with other inputs and more faults. */
@Part(id = "P", title = "Public tests")
final class AdClickTest {
    private static final long NOON = 43_200_000;

    private static Click click(String impression, String ad, long timeMs) {
        return new Click(impression, timeMs - 1_000, ad, timeMs, "u-1", "10.0.0.1", "DE");
    }

    private static LogEntry<LogEvent> entry(long offset, LogEvent event) {
        return new LogEntry<>(0, offset, null, event, NOON + 300_000);
    }

    /** What comes of a log, offset by offset. */
    private static List<Effect> effects(ClickAggregator aggregator, List<? extends LogEvent> events) {
        List<Effect> effects = new ArrayList<>();
        for (int offset = 0; offset < events.size(); offset++) {
            effects.add(aggregator.accept(entry(offset, events.get(offset))));
        }
        return effects;
    }

    private static List<Row> rows(List<Effect> effects, Tier tier) {
        return effects.stream().flatMap(effect -> effect.results().stream())
                .filter(result -> result instanceof Row row && row.tier() == tier).map(Row.class::cast).toList();
    }

    private static World.Setup setup(AdClickSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 3));
    }

    @Test
    @Check(
            id = "P1",
            title = "Three windows, with one click that is late but still counts",
            hint = "Count by event time. Clicks and heartbeats move the watermark, and a window is FINAL when the"
                    + " watermark reaches its end plus the allowed lateness.",
            hintFor = "windows")
    void windows(AdClickSolution solution) {
        AdConfig config = new AdConfig(60_000, 5_000, 15_000, 300_000, 600_000, List.of());
        List<LogEvent> events = List.of(
                click("imp-1", "ad-1", NOON + 10_000),
                click("imp-2", "ad-1", NOON + 65_000),
                click("imp-3", "ad-1", NOON + 45_000),
                click("imp-4", "ad-1", NOON + 130_000),
                click("imp-5", "ad-1", NOON + 131_000),
                new Heartbeat(NOON + 260_000));
        List<Effect> effects = effects(solution.aggregator(config, 0), events);
        Map<Long, Long> counts = new TreeMap<>();
        rows(effects, Tier.FINAL).forEach(row -> counts.put(row.key().windowStartMs(), row.count()));
        Require.equal(
                "windows", "The map of FINAL counts from accept(), by window start,", Map.of(NOON, 2L, NOON + 60_000,
                        1L, NOON + 120_000, 2L), counts);
        Require.equal(
                "progress",
                "The list of results of accept() for the first record",
                List.of(new Progress(0, NOON + 5_000)),
                effects.getFirst().results());
    }

    @Test
    @Check(
            id = "P2",
            title = "An impression counts once",
            hint = "A second click on the same impression is a duplicate, even if its time is different.",
            hintFor = "verdict")
    void duplicates(AdClickSolution solution) {
        List<Effect> effects = effects(
                solution.aggregator(AdConfig.standard(List.of()), 0),
                List.of(
                        click("imp-7", "ad-1", NOON),
                        click("imp-7", "ad-1", NOON + 2_000),
                        new Heartbeat(NOON + 300_000)));
        Require.equal("verdict", "The verdict of accept() for a second click on an impression", Verdict.DUPLICATE,
                effects.get(1).verdict());
        Require.equal(
                "rows",
                "The list of FINAL rows from accept()",
                List.of(new Row(0, new RowKey("ad-1", NOON, 0), Tier.FINAL, 1)),
                rows(effects, Tier.FINAL));
    }

    @Test
    @Check(
            id = "P3",
            title = "Two filters that overlap",
            hint = "Filter 0 counts all clicks. A null field in a filter matches any value.",
            hintFor = "filters")
    void filters(AdClickSolution solution) {
        AdConfig config = AdConfig.standard(List.of(new Filter(1, "DE", null, null), new Filter(2, "DE", "u-2", null)));
        List<LogEvent> events = List.of(
                click("a", "ad-1", NOON),
                new Click("b", NOON, "ad-1", NOON + 1, "u-2", null, "DE"),
                new Click("c", NOON, "ad-1", NOON + 2, "u-2", null, "FR"),
                new Heartbeat(NOON + 300_000));
        Map<Integer, Long> counts = new TreeMap<>();
        rows(effects(solution.aggregator(config, 0), events), Tier.FINAL)
                .forEach(row -> counts.put(row.key().filterId(), row.count()));
        Require.equal("filters", "The map of FINAL counts from accept(), by filter id,", Map.of(0, 3L, 1, 2L, 2, 1L),
                counts);
    }

    @Test
    @Check(
            id = "P4",
            title = "An aggregator resumes from a snapshot",
            hint = "The snapshot needs the counted impressions, the watermark and the counts of the open windows.",
            hintFor = "snapshot")
    void snapshot(AdClickSolution solution) {
        AdConfig config = AdConfig.standard(List.of());
        ClickAggregator first = solution.aggregator(config, 0);
        first.accept(entry(0, click("a", "ad-1", NOON)));
        first.accept(entry(1, click("b", "ad-1", NOON + 30_000)));
        ClickAggregator second = solution.restored(config, 0, first.snapshot());
        Require.equal("snapshot", "watermarkMs() after restored()", NOON + 25_000, second.watermarkMs());
        Require.equal(
                "snapshot",
                "After restored(), the verdict of accept() for a duplicate",
                Verdict.DUPLICATE,
                second.accept(entry(2, click("a", "ad-1", NOON))).verdict());
        List<Effect> rest = List.of(second.accept(entry(3, new Heartbeat(NOON + 300_000))));
        Require.equal(
                "snapshot",
                "After restored(), the list of FINAL rows from accept()",
                List.of(new Row(0, new RowKey("ad-1", NOON, 0), Tier.FINAL, 2)),
                rows(rest, Tier.FINAL));
    }

    @Test
    @Check(
            id = "P5",
            title = "Counts over minutes and hours",
            hint = "Use the largest aligned buckets that fit. The range from 12:00 to 13:01 is one hour plus one"
                    + " minute, so it takes two reads.",
            hintFor = "reads")
    void rollups(AdClickSolution solution) {
        MemoryTable table = new MemoryTable();
        ClickCube cube = solution.cube(table);
        cube.set("ad-1", NOON, 0, 5);
        cube.set("ad-1", NOON + 1_800_000, 0, 7);
        cube.set("ad-1", NOON + 3_600_000, 0, 2);
        int before = table.gets();
        Require.equal(
                "count", "The result of count() for an hour and a minute", 14L, cube.count("ad-1", NOON, NOON
                        + 3_660_000, 0));
        Require.equal("reads", "The number of table reads for count() of an hour and a minute", 2,
                table.gets() - before);
        before = table.gets();
        cube.count("ad-1", 0, 86_400_000, 0);
        Require.equal("reads", "The number of table reads for count() of exactly one day", 1, table.gets() - before);
        cube.set("ad-1", NOON, 0, 1);
        Require.equal(
                "count",
                "The result of count() for an hour, after set() lowered one of its minutes,",
                8L,
                cube.count("ad-1", NOON, NOON + 3_600_000, 0));
    }

    @Test
    @Check(
            id = "P6",
            title = "The most clicked ads of two minutes",
            hint = "Add up each ad's counts over the range. Sort by count, largest first, and then by ad id.",
            hintFor = "top")
    void top(AdClickSolution solution) {
        ClickCube cube = solution.cube(new MemoryTable());
        cube.set("ad-3", NOON, 0, 4);
        cube.set("ad-2", NOON, 0, 1);
        cube.set("ad-2", NOON + 60_000, 0, 3);
        cube.set("ad-1", NOON + 60_000, 0, 2);
        Require.equal(
                "top",
                "The result of top() for the best two ads",
                List.of(new AdCount("ad-2", 4), new AdCount("ad-3", 4)),
                cube.top(NOON, NOON + 120_000, 2, 0));
    }

    @Test
    @Check(id = "P29", title = "The top ad of a range wins no single minute, and finding it takes few calls")
    void overallWinner(AdClickSolution solution) {
        MemoryTable table = new MemoryTable();
        ClickCube cube = solution.cube(table);
        cube.set("a", NOON, 0, 5);
        Require.that("reads", table.gets() <= 3 && table.puts() <= 3, "set() made more than three gets or three puts.");
        cube.set("b", NOON, 0, 4);
        cube.set("c", NOON + 60_000, 0, 5);
        cube.set("b", NOON + 60_000, 0, 4);
        Require.equal(
                "top",
                "With a = 5 and b = 4 in one minute, and c = 5 and b = 4 in the next, the result of top() for n = 1",
                List.of(new AdCount("b", 8)),
                cube.top(NOON, NOON + 120_000, 1, 0));
        NaiveCube naive = new NaiveCube();
        naive.set("a", NOON, 0, 5);
        naive.set("b", NOON, 0, 4);
        naive.set("c", NOON + 60_000, 0, 5);
        naive.set("b", NOON + 60_000, 0, 4);
        naive.requireCheapAnswers(table, cube, NOON - 60_000, NOON + 3_600_000);
    }

    @Test
    @Check(id = "P30", title = "The top ad of a window wins no single partition, and ties go to the smaller id")
    void spreadWinner(AdClickSolution solution) {
        Reducer reducer = solution.reducer(AdConfig.standard(List.of()), 2, 1);
        List<TopN> reported = new ArrayList<>();
        for (int partition = 0; partition < 2; partition++) {
            String local = partition == 0 ? "a" : "c";
            Stream.<Result>of(
                            new Row(partition, new RowKey(local, NOON, 16), Tier.FINAL, 5),
                            new Row(partition, new RowKey(local, NOON, 1), Tier.FINAL, 5),
                            new Row(partition, new RowKey("b", NOON, 1), Tier.FINAL, 4),
                            new Progress(partition, NOON + 115_000))
                    .forEach(result -> reported.addAll(reducer.accept(result)));
        }
        Require.equal(
                "top",
                "One partition has a = 5 and the other c = 5. For filter 1, both also have b = 4. The reducer's result",
                List.of(new TopN(NOON, 1, List.of(new AdCount("b", 8))), new TopN(NOON, 16, List.of(new AdCount("a", 5)))),
                reported);
    }

    private static List<LogEntry<LogEvent>> sample() {
        List<LogEntry<LogEvent>> log = new ArrayList<>();
        for (int offset = 0; offset < 300; offset++) {
            LogEvent event = click("imp-" + offset * 7 % 290, "ad-" + offset % 3, NOON + offset * 1_000);
            log.add(new LogEntry<>(0, offset, null, event, NOON + offset * 1_000));
        }
        log.add(new LogEntry<>(0, 300, null, new Heartbeat(NOON + 600_000), NOON + 600_000));
        return log;
    }

    private static void works(AdClickSolution solution, Schedule schedule, boolean crashes) {
        AdConfig config = AdConfig.standard(List.of());
        Aggregators aggregators = RunningTotals.unlessWritten(solution);
        Site site = new Site(new World(setup(solution, schedule)), solution, aggregators, config, 1).load(sample());
        var owner = site.keepOwned(0, "worker");
        if (crashes) {
            site.await(
                    "the first 150 records",
                    600_000,
                    () -> site.results().position(site.resultTopic(), 0) >= 150);
            owner.instance().crash();
        }
        site.awaitConsumed(0, 600_000);
        List<String> expected = new ArrayList<>();
        ClickAggregator aggregator = aggregators.aggregator(config, 0);
        sample().forEach(
                        entry -> aggregator.accept(entry).results().forEach(result -> expected.add(result.toString())));
        List<String> actual = new ArrayList<>();
        site.results().entries(site.resultTopic(), 0).forEach(entry -> actual.add(entry.value().toString()));
        expected.sort(null);
        actual.sort(null);
        Require.equal("results", "The number of results that run() committed", expected.size(), actual.size());
        for (int i = 0; i < expected.size(); i++) {
            Require.equal("results", "A result that run() committed", expected.get(i), actual.get(i));
        }
    }

    @Test
    @Check(
            id = "P7",
            title = "A worker commits its aggregator's results",
            hint = "Commit the results of every record, together with the offset of the next record to read.",
            hintFor = "results")
    void worker(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> works(solution, schedule, false));
    }

    @Test
    @Check(
            id = "P8",
            title = "A worker crashes and resumes",
            hint = "After a restart, reread the log from the checkpoint, or from 0 if there is none. Suppress the"
                    + " results of the records before the committed offset.",
            hintFor = "results")
    void workerCrash(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> works(solution, schedule, true));
    }

    @Test
    @Check(
            id = "P9",
            title = "A writer stores the highest tier of each row",
            hint = "Store each Row under RowKey.rowId(partition), skip Progress, and let a FINAL row replace a FAST"
                    + " row.",
            hintFor = "stored")
    void writer(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Site site =
                    new Site(new World(setup(solution, schedule)), solution, solution, AdConfig.standard(List.of()), 1);
            List<Result> results = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                results.add(new Row(0, new RowKey("ad-" + i, NOON, 0), Tier.FAST, 3));
            }
            results.add(new Progress(0, NOON));
            for (int i = 0; i < 10; i += 2) {
                results.add(new Row(0, new RowKey("ad-" + i, NOON, 0), Tier.FINAL, 4));
            }
            site.world().instance("worker").begin("commit", () -> {
                site.results().open(site.resultTopic(), 0, 1);
                site.results().commit(site.resultTopic(), 0, 1, 50, results);
                return null;
            });
            site.keepWriting(0, "writer");
            site.runFor(60_000);
            for (int i = 0; i < 10; i++) {
                var row = site.database().committed(Tables.ROWS, new RowKey("ad-" + i, NOON, 0).rowId(0));
                StoredRow expected = i % 2 == 0 ? new StoredRow(Tier.FINAL, 4) : new StoredRow(Tier.FAST, 3);
                Require.equal(
                        "stored",
                        "A stored row",
                        "The row that the writer's run() stored for ad-" + i,
                        expected,
                        row == null ? null : row.value());
            }
        });
    }

    private static ClickResponse answer(Entrance entrance, Request<ClickResponse> request) {
        return entrance.world().await(request, 60_000);
    }

    @Test
    @Check(
            id = "P10",
            title = "A click is logged, and the browser is redirected",
            hint = "Respond with 302, the ad's URL and tracked = true for a valid click, and with 404 if the ad does"
                    + " not exist.",
            hintFor = "answer")
    void endpoint(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Entrance entrance = new Entrance(solution, new World(setup(solution, schedule)), 1, 4, click -> 2);
            Require.equal("answer", "The response of handle() to a valid click", new ClickResponse(302,
                    "https://shop.example/ad-1", true),
                    answer(entrance, entrance.handle(0, entrance.click("imp-1", "ad-1"))));
            Require.equal("log", "After one valid click, the number of clicks that handle() logged", 1L,
                    entrance.logged("imp-1"));
            Entrance.requireNotFound(answer(entrance, entrance.handle(0, entrance.click("imp-2", "ad-77"))));
            Require.equal("log", "After one valid click and one on an unknown ad, the number of clicks that handle()"
                    + " logged", 1, entrance.all().size());
        });
    }

    @Test
    @Check(
            id = "P11",
            title = "A second click on the same impression is not logged again",
            hint = "Use the cache to record which impressions are in the log.",
            hintFor = "log")
    void doubleClick(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Entrance entrance = new Entrance(solution, new World(setup(solution, schedule)), 1, 4, click -> 2);
            for (int i = 0; i < 3; i++) {
                Require.equal(
                        "answer",
                        "In the response of handle() to a valid click, tracked",
                        true,
                        answer(entrance, entrance.handle(0, entrance.click("imp-1", "ad-1")))
                                .tracked());
            }
            Require.equal("log", "After three clicks on one impression, the number of clicks that handle() logged",
                    1L, entrance.logged("imp-1"));
        });
    }

    @Test
    @Check(
            id = "P12",
            title = "All clicks of an impression go to the same partition",
            hint = "The partition must not depend on the time of the click or on its user.",
            hintFor = "partition")
    void partitions(AdClickSolution solution) {
        ClickPartitioner partitioner = solution.partitioner(8, List.of(new Split("ad-1", NOON, 4)));
        boolean[] used = new boolean[8];
        for (int i = 0; i < 200; i++) {
            int one = partitioner.partitionOf(new Click("imp-" + i, NOON, "ad-1", NOON + 5, "u-1", "a", "DE"));
            int other = partitioner.partitionOf(new Click("imp-" + i, NOON, "ad-1", NOON + 90_000, "u-2", "b", "FR"));
            Require.equal("partition", "partitionOf() for a second click on the same impression",
                    one, other);
            used[one] = true;
        }
        int count = 0;
        for (boolean one : used) {
            count += one ? 1 : 0;
        }
        Require.equal("ways", "The number of partitions that partitionOf() uses for an ad that is split four ways", 4,
                count);
    }

    @Test
    @Check(
            id = "P13",
            title = "A reducer adds up the counts of all partitions",
            hint = "A window is complete when the slowest partition has passed it.",
            hintFor = "complete")
    void reducer(AdClickSolution solution) {
        Reducer reducer = solution.reducer(AdConfig.standard(List.of()), 2, 2);
        List<TopN> told = new ArrayList<>();
        for (Result result : List.of(
                new Row(0, new RowKey("ad-1", NOON, 0), Tier.FINAL, 3),
                new Row(0, new RowKey("ad-2", NOON, 0), Tier.FAST, 1),
                new Row(0, new RowKey("ad-2", NOON, 0), Tier.FINAL, 2),
                new Progress(0, NOON + 115_000),
                new Row(1, new RowKey("ad-2", NOON, 0), Tier.FINAL, 2))) {
            told.addAll(reducer.accept(result));
        }
        Require.equal("complete", "The result of the reducer's accept() before the second partition has passed the"
                + " window",
                List.of(), told);
        Require.equal(
                "top",
                "The result of the reducer's accept() when both partitions have passed the window",
                List.of(new TopN(NOON, 0, List.of(new AdCount("ad-2", 4), new AdCount("ad-1", 3)))),
                reducer.accept(new Progress(1, NOON + 115_000)));
        Require.equal("top", "The result of the reducer's accept() after the window was reported", List.of(),
                reducer.accept(new Progress(1, NOON + 175_000)));
    }

    @Test
    @Check(
            id = "P14",
            title = "The batch job corrects a click that arrived too late",
            hint = "The reconciler counts the whole log, including late clicks.",
            hintFor = "corrections")
    void reconcile(AdClickSolution solution) {
        List<LogEntry<LogEvent>> log = List.of(
                entry(0, click("a", "ad-1", NOON)),
                entry(1, new Heartbeat(NOON + 200_000)),
                entry(2, click("b", "ad-1", NOON + 1)));
        RowKey key = new RowKey("ad-1", NOON, 0);
        Require.equal(
                "corrections",
                "The result of reconcile()",
                List.of(new Correction(key, 1, 2)),
                solution.reconciler()
                        .reconcile(AdConfig.standard(List.of()), log, Map.of(key, 1L), NOON, NOON + 60_000));
    }

    @Test
    @Check(
            id = "P15",
            title = "Estimates for one billion clicks a day")
    void estimates(AdClickSolution solution) {
        Estimates estimates = solution.estimates();
        near("averageQps(1e9)", 11_574, estimates.averageQps(1e9));
        near("peakQps(1e9, 5)", 57_870, estimates.peakQps(1e9, 5));
        near("rawBytes(1e9, 100, 30)", 3.0e12, estimates.rawBytes(1e9, 100, 30));
        near("doublingYears(0.3)", 2.642, estimates.doublingYears(0.3));
        near("bloomBitsPerElement(0.001)", 14.378, estimates.bloomBitsPerElement(0.001));
        near("bloomFpRate(10)", 0.008194, estimates.bloomFpRate(10));
        near("nonEmptyMinutesPerAdPerDay(1e9, 2e6)", 422.4, estimates.nonEmptyMinutesPerAdPerDay(1e9, 2e6));
        near("catchUpSeconds(300, 30, 3)", 165, estimates.catchUpSeconds(300, 30, 3));
    }

    private static void near(String what, double expected, double actual) {
        Require.that(
                "estimate",
                Estimate.of(expected).withinPercent(1).accepts(actual),
                FixedText.of(what, " is not close enough to the right value."),
                what + " must be about " + expected + ", but is " + actual + ".");
    }
}
