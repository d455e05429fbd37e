package dev.assay.labs.adclick.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickPartitioner;
import dev.assay.labs.adclick.ClickRequest;
import dev.assay.labs.adclick.Correction;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Split;
import dev.assay.labs.adclick.StoredRow;
import dev.assay.labs.adclick.Tables;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.testbed.Entrance;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Examples of the rules for the endpoint, the partitioner, the reconciler and the writer. */
@Part(id = "P", title = "Public tests")
final class PipelineTest {
    private static final long DAY_MS = 86_400_000;

    private static World world(AdClickSolution solution, Schedule schedule, Faults faults) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withFaults(faults));
    }

    /** Sends a click on ad-1, and requires a redirect with this value of {@code tracked}. */
    private static void tracks(Entrance entrance, String rule, String situation, String token, boolean expected) {
        ClickRequest request = new ClickRequest(token, "ad-1", entrance.now(), null, null, null);
        boolean tracked = entrance.judged(entrance.handle(0, request), "imp-1", "ad-1")
                .result()
                .tracked();
        Require.equal(rule, FixedText.of("In the response of handle() ", situation, ", tracked"), expected, tracked);
    }

    @Test
    @Check(
            id = "P24",
            title = "Only valid tokens are tracked, and each impression is logged once while its token is valid",
            hint = "Keep an impression in the cache for as long as its token can be valid.",
            hintFor = "appends")
    void tokens(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Entrance entrance = new Entrance(solution, world(solution, schedule, Faults.none()), 1, 4, click -> 2);
            long now = entrance.now();
            String valid = entrance.token("imp-1", "ad-1", now + 300_000);
            tracks(entrance, "token", "to a token that was served exactly 5 minutes ahead", valid, true);
            Require.equal(
                    "logged",
                    "The partition to which handle() appended the click, which the partitioner decides,",
                    2,
                    entrance.all().getFirst().partition());
            tracks(entrance, "token", "to a null token", null, false);
            tracks(entrance, "token", "to a token with a wrong signature", valid + "0", false);
            tracks(entrance, "token", "to a token for another ad", entrance.token("imp-1", "ad-2", now), false);
            tracks(
                    entrance,
                    "token",
                    "to a token that is 25 hours old",
                    entrance.token("imp-1", "ad-1", now - DAY_MS - 3_600_000),
                    false);
            tracks(
                    entrance,
                    "token",
                    "to a token that was served 6 minutes ahead",
                    entrance.token("imp-1", "ad-1", now + 360_000),
                    false);
            entrance.world().runFor(DAY_MS);
            tracks(entrance, "token", "to a token that is almost 24 hours old", valid, true);
            Require.equal(
                    "appends",
                    "After two clicks a day apart, the number of times that handle() logged their impression",
                    1L,
                    entrance.logged("imp-1"));
            if (schedule.includes("oldest token")) {
                String oldest = entrance.token("imp-1", "ad-1", entrance.now() - DAY_MS);
                tracks(entrance, "token", "to a token that is exactly 24 hours old", oldest, true);
            }
        });
    }

    @Test
    @Check(
            id = "P25",
            title = "The endpoint redirects while the log or the cache fails",
            hint = "Try to append two or three times, and add the impression to the cache only after an append has"
                    + " succeeded. Treat a failed cache call as a miss.",
            hintFor = {"tracked", "answer"})
    void outages(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults[] faults = {call -> call.port().equals("clicks") ? new Fault.LostRequest() : Faults.NONE};
            Entrance entrance =
                    new Entrance(solution, world(solution, schedule, call -> faults[0].at(call)), 1, 4, click -> 2);
            String token = entrance.token("imp-1", "ad-1", entrance.now());
            tracks(entrance, "tracked", "while the log is down", token, false);
            long attempts = entrance.world().calls().stream()
                    .filter(call -> call.operation().startsWith("append"))
                    .count();
            if (schedule.includes("attempts")) {
                Require.that("tries", attempts <= 3, "handle() made more than three attempts to append a click.");
            }
            tracks(entrance, "tracked", "to the browser's retry while the log is still down", token, false);
            int[] appends = new int[1];
            faults[0] = call -> call.port().equals("cache") || appends[0]++ == 0 ? new Fault.Refused() : Faults.NONE;
            tracks(entrance, "tracked", "while the cache is down and one append fails", token, true);
        });
    }

    @Test
    @Check(
            id = "P26",
            title = "The time at which an ad was served selects its split",
            hint = "Use the ad's latest split with fromServedAtMs <= servedAtMs. A split into k ways must use exactly"
                    + " k partitions, and an ad without a split uses one.",
            hintFor = "ways")
    void splits(AdClickSolution solution) {
        ClickPartitioner partitioner =
                solution.partitioner(8, List.of(new Split("ad-1", 200, 2), new Split("ad-1", 100, 5)));
        int[][] examples = {{99, 1}, {100, 5}, {200, 2}};
        for (int[] example : examples) {
            Set<Integer> used = new TreeSet<>();
            for (int i = 0; i < 100; i++) {
                used.add(partitioner.partitionOf(new Click("imp-" + i, example[0], "ad-1", 500, null, null, null)));
            }
            Require.equal(
                    "ways",
                    "The number of partitions that partitionOf() uses for an ad",
                    "With 5 ways from time 100 and 2 ways from time 200, the number of partitions that partitionOf()"
                            + " uses for impressions served at "
                            + example[0],
                    example[1],
                    used.size());
        }
    }

    @Test
    @Check(
            id = "P27",
            title = "Reconciliation counts the first valid click of an impression",
            hint = "Skip rejected clicks, and count the click with the smallest (timestamp, partition, offset). A"
                    + " served key that has no clicks needs a correction too. Sort by window, ad and filter.",
            hintFor = "corrections")
    void reconcile(AdClickSolution solution) {
        List<LogEntry<LogEvent>> log = List.of(
                new LogEntry<>(0, 1, null, new Click("a", 0, "ad-1", 70_000, null, null, null), 90_000),
                new LogEntry<>(1, 0, null, new Click("a", 0, "ad-1", 10_000, null, null, null), 80_000),
                new LogEntry<>(0, 0, null, new Click("a", 0, "ad-1", -1, null, null, null), 70_000));
        RowKey first = new RowKey("ad-1", 0, 0);
        RowKey second = new RowKey("ad-1", 60_000, 0);
        RowKey otherAd = new RowKey("ad-2", 0, 0);
        Require.equal(
                "corrections",
                "The result of reconcile() for three clicks on one impression",
                List.of(new Correction(first, 0, 1), new Correction(otherAd, 1, 0), new Correction(second, 1, 0)),
                solution.reconciler()
                        .reconcile(AdConfig.standard(List.of()), log, Map.of(second, 1L, otherAd, 1L), 0, 120_000));
    }

    @Test
    @Check(
            id = "P28",
            title = "A writer survives timeouts, and never lowers a tier",
            hint = "A write that timed out may not have taken effect. Move the position only with or after the rows,"
                    + " and keep the highest tier of each row. It may also take effect later, so make each write"
                    + " conditional on the version that you read.",
            hintFor = "stored")
    void writer(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Set<String> struck = new HashSet<>();
            Faults faults = call -> call.instance().equals("writer")
                            && struck.add(call.operation().split(" ", 2)[0])
                    ? new Fault.LostRequest()
                    : Faults.NONE;
            Site site =
                    new Site(world(solution, schedule, faults), solution, solution, AdConfig.standard(List.of()), 1);
            site.keepWriting(0, "writer");
            RowKey key = new RowKey("ad-1", 0, 0);
            for (Row row : List.of(new Row(0, key, Tier.FINAL, 4), new Row(0, key, Tier.FAST, 3))) {
                commit(site, row);
                site.runFor(30_000);
                var stored = site.database().committed(Tables.ROWS, key.rowId(0));
                Require.equal(
                        "stored",
                        "The row that the writer's run() has stored",
                        new StoredRow(Tier.FINAL, 4),
                        stored == null ? null : stored.value());
            }
        });
        schedules.forEach(schedule -> lateWrite(solution, schedule));
    }

    /** The write of a FAST row times out, and takes effect only after the FINAL row has been committed. */
    private static void lateWrite(AdClickSolution solution, Schedule schedule) {
        int[] writes = new int[1];
        Faults faults =
                call -> call.port().equals("database") && !call.operation().startsWith("get") && writes[0]++ == 0
                        ? new Fault.LateEffect(10_000)
                        : Faults.NONE;
        Site site = new Site(world(solution, schedule, faults), solution, solution, AdConfig.standard(List.of()), 1);
        site.keepWriting(0, "writer");
        RowKey key = new RowKey("ad-1", 0, 0);
        commit(site, new Row(0, key, Tier.FAST, 3));
        site.runFor(5_000);
        commit(site, new Row(0, key, Tier.FINAL, 4));
        site.runFor(30_000);
        var stored = site.database().committed(Tables.ROWS, key.rowId(0));
        Require.equal(
                "stored",
                "After a write that timed out took effect late, the row that the writer's run() has stored",
                new StoredRow(Tier.FINAL, 4),
                stored == null ? null : stored.value());
    }

    private static void commit(Site site, Row row) {
        site.world().instance("worker " + row.tier()).begin("commit", () -> {
            long position = site.results().open(site.resultTopic(), 0, 1);
            site.results().commit(site.resultTopic(), 0, 1, position + 1, List.<Result>of(row));
            return null;
        });
    }
}
