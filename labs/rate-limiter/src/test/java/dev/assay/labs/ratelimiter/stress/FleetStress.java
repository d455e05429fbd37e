package dev.assay.labs.ratelimiter.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.testbed.Definition;
import dev.assay.labs.ratelimiter.testbed.EdgeMonitor;
import dev.assay.labs.ratelimiter.testbed.EdgeReports;
import dev.assay.labs.ratelimiter.testbed.Fleet;
import dev.assay.labs.ratelimiter.testbed.SharedHistory;
import dev.assay.labs.ratelimiter.testbed.SharedRequests;
import dev.assay.labs.ratelimiter.testbed.SharedRules;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.SimulatedCounters;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Machines that share a store, and edge regions, under random requests and faults. */
@Part(id = Part.STRESS, title = "Stress")
final class FleetStress {
    private static final long LATE_MILLIS = 120;
    private static final List<Fault> FAULTS = List.of(
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.LateEffect(LATE_MILLIS),
            new Fault.CrashBefore(),
            new Fault.CrashAfter());
    private static final long MICROS_PER_MILLI = 1_000;
    private static final long EXPIRY_MARGIN_MILLIS = 60_000;

    @Test
    @Check(id = "X10", title = "Shared limits answer one request after another as the algorithm does", schedules = 10)
    void oneByOne(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> SharedRules.compareOneByOne(
                solution, solution.rules(), schedule, Draw.oneOf(schedule.stream("algorithm"), Algorithm.values())));
    }

    @Test
    @Check(id = "X11", title = "Machines with skewed clocks race, lose calls and die", schedules = 25)
    void races(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("fleet");
            long window = Draw.oneOf(random, 100L, 1_000L, 5_000L);
            long skew = Draw.oneOf(random, 0L, window / 2);
            int machines = 1 + random.nextInt(3);
            FaultSwarm faults = new FaultSwarm(schedule).on("counters", 200, FAULTS);
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                            .withLatency(Latency.millis(1, Draw.oneOf(random, 1, 8)))
                            .withFaults(faults));
            Fleet fleet = new Fleet(solution, solution.rules(), world, machines, _ -> random.nextLong(-skew, skew + 1));
            if (random.chance(150)) {
                fleet.store().isDown(window, 2 * window);
            }
            List<Rule> rules = Stream.of("api", "web")
                    .limit(1 + random.nextInt(2))
                    .map(domain -> new Rule(
                            domain,
                            List.of(new Descriptor("user", null)),
                            Draw.oneOf(random, Algorithm.values()),
                            1 + random.nextInt(5),
                            window))
                    .toList();
            SharedRequests requests = new SharedRequests(fleet, rules);
            ClientMoves moves = ClientMoves.unattended();
            for (int i = 0; i < 6; i++) {
                requests.offer(
                        moves,
                        "request " + i,
                        random.nextInt(machines),
                        Draw.from(random, rules),
                        Draw.oneOf(random, "a", "a", "a", "b"),
                        Draw.oneOf(random, 1, 1, 1, 2, 3));
            }
            faults.start();
            for (int step = 0; step < schedule.size("requests", 40); step++) {
                world.runFor(random.chance(500) ? 0 : Draw.scaled(random, 1, window / 2));
                // A choice of the schedule, so that shrinking can drop the requests that a failure does not need.
                if (schedule.choose(8, "request", step) > 0) {
                    moves.askAtRandom(schedule.stream("request", step));
                }
            }
            world.runFor(SimulatedCounters.TIMEOUT_MILLIS + LATE_MILLIS);
            requests.requireRules(LATE_MILLIS);
            requests.forEachEnded((rule, asked) -> {
                SharedRules.requireFailsOpen(asked);
                if (rule.algorithm() == Algorithm.FIXED_WINDOW) {
                    SharedRules.requireHonest(rule, asked);
                }
            });
            world.runFor(2 * window);
            Require.that("answer", requests.haveAllEnded(), "check() had not returned long after the store's timeout.");
            SharedRules.requireNothingLeft(fleet, 2 * window + EXPIRY_MARGIN_MILLIS);
        });
    }

    @Test
    @Check(
            id = "X12",
            title = "Edge regions under delays, duplicates, reordering, losses and partitions",
            schedules = 13)
    void edge(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("regions");
            int regions = 2 + random.nextInt(3);
            long sync = Draw.oneOf(random, 50L, 100L, 400L);
            long window = sync * Draw.oneOf(random, 3, 8, 20) + Draw.oneOf(random, 0, 30);
            long delay = Draw.oneOf(random, 1L, sync / 2, 3 * sync);
            boolean isLossy = random.chance(100);
            LinkOptions links = LinkOptions.delay(MICROS_PER_MILLI, delay * MICROS_PER_MILLI)
                    .withDuplicates(Draw.oneOf(random, 0, 300), window * MICROS_PER_MILLI)
                    .withLoss(isLossy ? 300 : 0);
            long limit = Draw.scaled(random, 1, 12);
            EdgeMonitor edge = new EdgeMonitor(solution, regions, limit, window, sync, delay, links, schedule);
            List<String> keys = List.of("k", "K", "").subList(0, Draw.oneOf(random, 1, 1, 2, 3));
            long gap = window / Draw.oneOf(random, 5, 15, 40);
            int healAt = !isLossy && random.chance(200) ? random.nextInt(60) : -1;
            if (isLossy || healAt >= 0) {
                edge.freshFrom(Long.MAX_VALUE);
            }
            if (healAt >= 0) {
                edge.world().network().split(0);
            }
            for (int step = 0; step < schedule.size("requests", 100); step++) {
                int region = random.nextInt(regions);
                String key = Draw.from(random, keys);
                if (schedule.choose(8, "request", step) > 0) {
                    edge.request(region, key);
                }
                edge.runFor(random.chance(300) ? 0 : random.nextLong(0, 2 * gap + 1));
                if (step == healAt) {
                    edge.world().network().heal();
                    edge.freshFrom(edge.now() + 1);
                }
            }
            edge.requireNoFlood();
        });
    }

    @Test
    @Check(id = "X13", title = "Edge regions under heavy traffic with new keys in every window")
    void economy(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            EdgeMonitor edge = new EdgeMonitor(solution, 3, 100, 500, 200, 10, LinkOptions.LAN, schedule);
            // Region 0 may have no requests of its own, and must still drop old counts.
            boolean onlyListens = schedule.choose(2, "only listens") == 1;
            long slotsOfOneWindow = 0;
            for (int window = 10; window < 24; window++) {
                for (int step = 0; step < 50; step++) {
                    edge.request(onlyListens ? 1 + step % 2 : step % 3, window + ":" + step % 10);
                    if (window == 10 && step == 49) {
                        slotsOfOneWindow = edge.slots();
                    }
                    edge.runFor(10);
                }
            }
            edge.requireFewMessages();
            edge.requireMemoryWithin(slotsOfOneWindow);
        });
    }

    @Test
    @Check(
            id = "X19",
            title = "Similar callers share a store through timeouts, restarts and rerun scripts",
            schedules = 6)
    void histories(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("history");
            long window = Draw.oneOf(random, 300L, 1_500L, 60_000L, 7_200_000L);
            // A log may store one entry per permit, so only fixed windows get the largest limits.
            boolean isQuota = schedule.stream("quota").chance(100);
            Algorithm[] algorithms = isQuota ? new Algorithm[] {Algorithm.FIXED_WINDOW} : Algorithm.values();
            long smallLimit = random.chance(20) ? 1_100 : Draw.oneOf(random, 2, 3, 5, 14, 30, 130);
            long limit = isQuota ? Definition.MAX_AMOUNT - 1 : smallLimit;
            Rule rule = new Rule(
                    "api", List.of(new Descriptor("user", null)), Draw.oneOf(random, algorithms), limit, window);
            Rule other = new Rule(
                    "api",
                    rule.descriptors(),
                    Draw.oneOf(random, algorithms),
                    limit + random.nextInt(2),
                    window / Draw.oneOf(random, 1, 3));
            String user = random.chance(300) && schedule.includes("long name") ? "a".repeat(300) : "ann";
            List<SharedHistory.Caller> callers = List.of(
                    new SharedHistory.Caller(rule, user),
                    new SharedHistory.Caller(other, user),
                    new SharedHistory.Caller(rule, Draw.from(random, Draw.confusables(user, ":"))));
            SharedHistory history =
                    new SharedHistory(solution, schedule, Draw.oneOf(random, 0L, window / 3, 3 * window));
            World world = history.fleet().world();
            world.runFor(10 * window);
            IntPredicate isDown = random.chance(250) ? Draw.streak(random, 20, 24) : _ -> false;
            int faultPermille = Draw.oneOf(random, 0, 100, 300);
            for (int step = 0; step < 70; step++) {
                if (schedule.includes("check", step)) {
                    RandomStream move = schedule.stream("check", step);
                    world.runFor(gapMillis(move, world.nowMillis(), window));
                    SharedHistory.Caller caller = move.chance(600) ? callers.getFirst() : Draw.from(move, callers);
                    Fault fault = !move.chance(faultPermille)
                            ? Faults.NONE
                            : Draw.oneOf(
                                    move,
                                    new Fault.LostRequest(),
                                    new Fault.LostReply(),
                                    new Fault.CrashBefore(),
                                    new Fault.CrashAfter(),
                                    new Fault.Pause(Draw.scaled(move, 1, window)));
                    history.check(
                            isDown.test(step) ? 0 : move.nextInt(2),
                            Stream.of(caller.rule(), rule).distinct().toList(),
                            caller,
                            Draw.oneOf(move, 1L, Draw.scaled(move, 1, limit + 1), move.nextLong(1, limit / 2 + 1)),
                            isDown.test(step) ? new Fault.LostRequest() : fault,
                            move.chance(150) && schedule.includes("reruns"));
                }
            }
            new FinalAudit(world::runFor)
                    .readBack(
                            callers, caller -> history.check(0, List.of(caller.rule()), caller, 1, Faults.NONE, false))
                    .runAfter(0, window - 1);
            if (schedule.includes("bursts")) {
                Rule largeLog = new Rule("api", rule.descriptors(), Algorithm.SLIDING_LOG, 1_100, window);
                sendBursts(history, schedule.stream("bursts").chance(100) ? largeLog : rule);
            }
            if (random.chance(500)) {
                history.check(
                        1, List.of(rule), new SharedHistory.Caller(rule, "greedy"), limit + 1, Faults.NONE, false);
            }
            world.runFor(2 * window);
            SharedRules.requireNothingLeft(history.fleet(), 2 * window + EXPIRY_MARGIN_MILLIS);
        });
    }

    /** Takes nearly the whole limit at once, and again when that expires, with small requests 1 ms from both. */
    private static void sendBursts(SharedHistory history, Rule rule) {
        SharedHistory.Caller caller = new SharedHistory.Caller(rule, "bursty");
        long small = Math.ceilDiv(rule.limit(), 40);
        long large = Math.max(1, rule.limit() - 2 * small);
        long[] gaps = {0, 1, rule.windowMs() - 2, 1, 0};
        long[] costs = {large, small, small, large, 1};
        for (int i = 0; i < gaps.length; i++) {
            history.fleet().world().runFor(gaps[i]);
            history.check(0, List.of(rule), caller, costs[i], Faults.NONE, false);
        }
    }

    /** Mostly no wait or a short one; otherwise up to the edge of a window, one window, or several. */
    private static long gapMillis(RandomStream random, long now, long window) {
        return random.chance(850)
                ? Draw.oneOf(random, 0L, 0L, 1L, random.nextLong(0, window / 3))
                : Draw.oneOf(
                                random,
                                window - now % window,
                                window - now % window,
                                window,
                                random.nextLong(1, 5 * window))
                        + random.nextLong(-1, 2);
    }

    @Test
    @Check(
            id = "X20",
            title = "Edge regions report many keys in time, and use every report that arrives",
            schedules = 4)
    void reports(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("reports");
            int crowdAt = random.chance(150) ? random.nextInt(100) : -1;
            int regions = crowdAt >= 0 ? 2 : Draw.oneOf(random, 2, 3, 3, 6);
            long sync = Draw.oneOf(random, 20L, 100L, 3_000L);
            long window = sync * Draw.oneOf(random, 7, 25, 40, 63) / 10;
            long limit = Draw.oneOf(random, 1, 2, 4, 7, 7, crowdAt >= 0 ? 1 : 140);
            long delay = Draw.oneOf(random, 1L, sync / 2, 3 * sync);
            LinkOptions links = LinkOptions.delay(MICROS_PER_MILLI, delay * MICROS_PER_MILLI)
                    .withDuplicates(400, Draw.oneOf(random, 1, 6) * window * MICROS_PER_MILLI)
                    .withLoss(Draw.oneOf(random, 0, 0, 300));
            EdgeMonitor edge = new EdgeMonitor(solution, regions, limit, window, sync, delay, links, schedule);
            edge.freshFrom(Long.MAX_VALUE);
            EdgeReports reports = new EdgeReports(edge, limit, window, sync);
            List<String> keys = List.of("key", "key", Draw.from(random, Draw.confusables("key", ":|")));
            for (int step = 0; step < 100; step++) {
                if (schedule.includes("request", step)) {
                    RandomStream move = schedule.stream("request", step);
                    int region = move.nextInt(regions);
                    String key = Draw.from(move, keys);
                    for (long i = move.chance(80) ? limit : 1; i > 0; i--) {
                        reports.request(region, key);
                    }
                    if (step == crowdAt) {
                        IntStream.range(0, 1_100).forEach(i -> reports.request(region, "crowd" + i));
                        edge.runFor(sync + 2);
                        IntStream.range(0, 100).forEach(i -> reports.request(i % 2, "crowd" + 11 * i));
                    }
                    edge.runFor(move.chance(400) ? gapMillis(move, edge.now(), window) : move.nextLong(0, sync / 2));
                }
            }
            edge.runFor(sync + 2);
            reports.requireReported();
            edge.requireNoFlood();
        });
    }
}
