package dev.assay.labs.ratelimiter.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.labs.ratelimiter.testbed.AfterOutages;
import dev.assay.labs.ratelimiter.testbed.Asked;
import dev.assay.labs.ratelimiter.testbed.Describe;
import dev.assay.labs.ratelimiter.testbed.Fleet;
import dev.assay.labs.ratelimiter.testbed.SharedRules;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Examples for the limiter that machines share. Calls reach the store without delay, one after another. */
@Part(id = "P", title = "Public tests")
final class SharedLimitTest {
    private static final Rule WINDOW = perUser(Algorithm.FIXED_WINDOW, 3);
    private static final Rule LOG = perUser(Algorithm.SLIDING_LOG, 5);

    private static Rule perUser(Algorithm algorithm, long limit) {
        return new Rule("api", List.of(new Descriptor("user", null)), algorithm, limit, 1_000);
    }

    /** The machines n0 and n1. The clock of n1 is 400 ms ahead of the store's. */
    private static Fleet fleet(RateLimiterSolution solution, Schedule schedule) {
        World world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
        return new Fleet(solution, solution.rules(), world, 2, machine -> machine * 400L);
    }

    private static Asked check(Fleet fleet, Rule rule, int machine, String user, long cost) {
        Request request = new Request("api", Map.of("user", user), cost);
        return new Asked(user, cost, fleet.check(machine, List.of(rule), rule, request));
    }

    /** The requests of one user under one rule. */
    private record Caller(Fleet fleet, Rule rule, String user) {
        void expect(long now, int machine, long cost, Verdict expected, String reason) {
            fleet.world().runFor(now - fleet.world().nowMillis());
            Asked asked = check(fleet, rule, machine, user, cost);
            fleet.world().runFor(0);
            SharedRules.requireAnswered(asked);
            Verdict actual = asked.check().result();
            if (!expected.equals(actual)) {
                String call = "At " + now + " ms on the store's clock, check() on n" + machine
                        + (machine == 1 ? " (whose own clock is 400 ms ahead)" : "") + " with cost " + cost;
                throw RateLimiterTest.wrong(
                        "verdict", call, Describe.verdict(expected), Describe.verdict(actual), reason);
            }
        }
    }

    private static Verdict allowed(long remaining) {
        return new Verdict(true, remaining, 0, false);
    }

    private static Verdict rejected(long retryAfterMs) {
        return new Verdict(false, 0, retryAfterMs, false);
    }

    @Test
    @Check(id = "P19", title = "A shared fixed window of three permits a second")
    void fixedWindow(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Fleet fleet = fleet(solution, schedule);
            Caller ann = new Caller(fleet, WINDOW, "ann");
            Caller bob = new Caller(fleet, WINDOW, "bob");
            ann.expect(1_200, 0, 2, allowed(1), "it takes 2 of the window's 3 permits");
            ann.expect(
                    1_700,
                    1,
                    2,
                    rejected(300),
                    "n0 took 2 of the 3 permits at 1200 ms, the window ends at 2000 ms, and remaining is 0 in every rejection");
            bob.expect(1_700, 1, 1, allowed(2), "this is another user, who has a separate counter");
            ann.expect(1_999, 0, 1, allowed(0), "2 permits are taken, and the rejected request consumed nothing");
            ann.expect(1_999, 0, 1, rejected(1), "all 3 permits are taken until the window ends at 2000 ms");
            ann.expect(2_000, 0, 3, allowed(0), "a new window starts at 2000 ms, whatever happened in the last one");
            ann.expect(2_000, 0, 4, rejected(Rejected.NEVER), "4 permits exceed the limit of 3");
        });
    }

    @Test
    @Check(id = "P20", title = "A shared sliding log of five permits a second, and a restart")
    void slidingLog(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Fleet fleet = fleet(solution, schedule);
            Caller ann = new Caller(fleet, LOG, "ann");
            ann.expect(1_000, 0, 1, allowed(4), "it takes 1 of 5 permits");
            ann.expect(1_000, 1, 1, allowed(3), "the log has one entry from n0");
            ann.expect(
                    1_000,
                    0,
                    1,
                    allowed(2),
                    "the log needs two distinct members for the two requests so far, which came from different machines in the same millisecond");
            fleet.restart(0);
            ann.expect(
                    1_600, 0, 1, allowed(1), "the log needs three distinct members for the three requests at 1000 ms");
            ann.expect(
                    1_700,
                    0,
                    1,
                    allowed(0),
                    "the log has 4 entries: three from 1000 ms, and one that n0 added after its restart, which must not replace an older member");
            ann.expect(
                    1_800,
                    1,
                    4,
                    rejected(800),
                    "4 permits fit only when the fourth oldest entry, from 1600 ms, has left");
            ann.expect(1_999, 0, 1, rejected(1), "the log is full until the entries from 1000 ms leave at 2000 ms");
            ann.expect(
                    2_000,
                    0,
                    2,
                    allowed(1),
                    "only the entries from 1600 and 1700 ms count: those from 1000 ms are exactly one window old, and rejected requests are not logged");
            ann.expect(
                    2_000,
                    0,
                    2,
                    rejected(600),
                    "the previous request added 2 entries, so 1 permit is left until 2600 ms, and remaining is 0 in every rejection");
            ann.expect(2_000, 0, 6, rejected(Rejected.NEVER), "6 permits exceed the limit of 5");
        });
    }

    @Test
    @Check(id = "P21", title = "A check makes one round trip, and its keys expire")
    void roundTripsAndExpiry(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Fleet fleet = fleet(solution, schedule);
            int checks = 0;
            for (Rule rule : List.of(WINDOW, LOG)) {
                Asked asked = check(fleet, rule, 0, "ann", 1);
                fleet.world().runFor(2 * rule.windowMs() + 1);
                SharedRules.requireAnswered(asked);
                SharedRules.requireOneRoundTrip(fleet.world(), ++checks);
                SharedRules.requireNothingLeft(fleet);
            }
        });
    }

    @Test
    @Check(id = "P22", title = "While the store is down, requests pass as degraded")
    void storeIsDown(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Fleet fleet = fleet(solution, schedule);
            fleet.store().isDown(0, 1_000);
            for (Rule rule : List.of(WINDOW, LOG)) {
                Asked asked = check(fleet, rule, 0, "ann", 1);
                fleet.world().runFor(500);
                SharedRules.requireAnswered(asked);
                SharedRules.requireFailsOpen(asked);
            }
            new Caller(fleet, WINDOW, "ann")
                    .expect(1_000, 0, 1, allowed(2), "the store answers again, and a new window has begun");
        });
    }

    @Test
    @Check(id = "P24", title = "After many outages, a shared limiter is as good as new")
    void recovery(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.sharedLimiter(solution, solution.rules(), schedule));
    }
}
