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
import dev.assay.labs.ratelimiter.testbed.EdgeMonitor;
import dev.assay.labs.ratelimiter.testbed.Fleet;
import dev.assay.labs.ratelimiter.testbed.SharedRequests;
import dev.assay.labs.ratelimiter.testbed.SharedRules;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.SimulatedCounters;
import dev.assay.simulator.service.World;
import java.util.List;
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
            for (int step = 0; step < 40; step++) {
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
            SharedRules.requireNothingLeft(fleet);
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
            for (int step = 0; step < 100; step++) {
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
            edge.requireFewMessages();
        });
    }

    @Test
    @Check(id = "X13", title = "Edge regions under heavy traffic with new keys in every window")
    void economy(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            EdgeMonitor edge = new EdgeMonitor(solution, 3, 100, 500, 200, 10, LinkOptions.LAN, schedule);
            long slotsOfOneWindow = 0;
            for (int window = 10; window < 24; window++) {
                for (int step = 0; step < 50; step++) {
                    edge.request(step % 3, window + ":" + step % 10);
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
}
