package dev.assay.labs.ratelimiter.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.RandomSource;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.Dropped;
import dev.assay.labs.ratelimiter.KeyedLimiter;
import dev.assay.labs.ratelimiter.LeakingBucket;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Response;
import dev.assay.labs.ratelimiter.RetryPolicy;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Scheduled;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.labs.ratelimiter.testbed.Definition;
import dev.assay.labs.ratelimiter.testbed.EdgeMonitor;
import dev.assay.labs.ratelimiter.testbed.Fleet;
import dev.assay.labs.ratelimiter.testbed.RunningCache;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Examples to work with. The hidden tests ask the same questions with other numbers, and a few more. */
@Part(id = "P", title = "Public tests")
final class RateLimiterTest {
    private static void says(String what, Limiter limiter, long now, long permits, Decision expected) {
        Require.equal("decision", "The result of tryAcquire",
                "For " + what + ", the result of tryAcquire(" + now + ", " + permits + ")", expected,
                limiter.tryAcquire(now, permits));
    }

    @Test
    @Check(
            id = "P1",
            title = "Token bucket: four tokens, two a second",
            hint = "The bucket starts full, and fractions of a token must not be lost.")
    void tokenBucket(RateLimiterSolution solution) {
        Limiter bucket = solution.tokenBucket(4, 2, 1_000);
        says("tokenBucket(4, 2, 1000)", bucket, 0, 3, new Allowed(1));
        says("tokenBucket(4, 2, 1000)", bucket, 0, 2, new Rejected(500));
        says("tokenBucket(4, 2, 1000)", bucket, 750, 2, new Allowed(0));
        says("tokenBucket(4, 2, 1000)", bucket, 1_000, 1, new Allowed(0));
        says("tokenBucket(4, 2, 1000)", bucket, 1_000, 5, new Rejected(Rejected.NEVER));
    }

    @Test
    @Check(
            id = "P2",
            title = "Leaking bucket: a burst of six into a queue of three",
            hint = "One request leaves immediately, three wait, and two are dropped.")
    void leakingBucket(RateLimiterSolution solution) {
        LeakingBucket bucket = solution.leakingBucket(3, 100);
        Require.equal("decision", "The result of the first offer(0)", new Scheduled(0, 0), bucket.offer(0));
        Require.equal("decision", "The result of the second offer(0)", new Scheduled(100, 1), bucket.offer(0));
        Require.equal("decision", "The result of the third offer(0)", new Scheduled(200, 2), bucket.offer(0));
        Require.equal("decision", "The result of the fourth offer(0)", new Scheduled(300, 3), bucket.offer(0));
        Require.equal("decision", "The result of the fifth offer(0)", new Dropped(100), bucket.offer(0));
        Require.equal("decision", "The result of the sixth offer(0)", new Dropped(100), bucket.offer(0));
    }

    @Test
    @Check(
            id = "P3",
            title = "Fixed window: five requests before a boundary and five after it",
            hint = "Windows are aligned to multiples of their length.")
    void fixedWindow(RateLimiterSolution solution) {
        Limiter window = solution.fixedWindow(5, 60_000);
        says("fixedWindow(5, 60000)", window, 59_000, 5, new Allowed(0));
        says("fixedWindow(5, 60000)", window, 59_500, 1, new Rejected(500));
        says("fixedWindow(5, 60000)", window, 61_000, 5, new Allowed(0));
    }

    @Test
    @Check(
            id = "P4",
            title = "Sliding log: two in a minute",
            hint = "An entry that is exactly one minute old no longer counts.")
    void slidingLog(RateLimiterSolution solution) {
        Limiter log = solution.slidingLog(2, 60_000);
        says("slidingLog(2, 60000)", log, 1_000, 1, new Allowed(1));
        says("slidingLog(2, 60000)", log, 30_000, 1, new Allowed(0));
        says("slidingLog(2, 60000)", log, 50_000, 1, new Rejected(11_000));
        says("slidingLog(2, 60000)", log, 61_000, 1, new Allowed(0));
    }

    @Test
    @Check(
            id = "P5",
            title = "Sliding counter: 6.5 of 7 lets one more pass",
            hint = "With 5 requests in the previous window and 3 in this one, 30 % into the minute, the estimate is"
                    + " 5 * 0.7 + 3.")
    void slidingCounter(RateLimiterSolution solution) {
        Limiter counter = solution.slidingCounter(7, 60_000);
        says("slidingCounter(7, 60000)", counter, 30_000, 5, new Allowed(2));
        says("slidingCounter(7, 60000)", counter, 66_000, 2, new Allowed(1));
        says("slidingCounter(7, 60000)", counter, 78_000, 1, new Allowed(1));
        says("slidingCounter(7, 60000)", counter, 78_000, 1, new Allowed(0));
        says("slidingCounter(7, 60000)", counter, 78_000, 1, new Rejected(6_001));
    }

    @Test
    @Check(id = "P6", title = "GCRA answers as a token bucket does", hint = "GCRA has to store only two numbers.")
    void gcra(RateLimiterSolution solution) {
        Limiter gcra = solution.gcra(3, 1, 100);
        says("gcra(3, 1, 100)", gcra, 1_000, 2, new Allowed(1));
        says("gcra(3, 1, 100)", gcra, 1_000, 2, new Rejected(100));
        says("gcra(3, 1, 100)", gcra, 1_100, 2, new Allowed(0));
        says("gcra(3, 1, 100)", gcra, 1_150, 1, new Rejected(50));
    }

    @Test
    @Check(
            id = "P7",
            title = "The rule with most descriptors wins",
            hint = "A descriptor without a value matches any value, but the request must have the attribute.")
    void rules(RateLimiterSolution solution) {
        Rule all = new Rule(
                "messaging", List.of(new Descriptor("type", "marketing")), Algorithm.FIXED_WINDOW, 5, 86_400_000);
        Rule each = new Rule("messaging", List.of(new Descriptor("type", "marketing"), new Descriptor("to", null)),
                Algorithm.FIXED_WINDOW, 1, 86_400_000);
        List<Rule> rules = List.of(all, each);
        Require.equal("rule", "match() for a request with type=marketing and to=7", Optional.of(each),
                solution.rules().match(rules, new Request("messaging", Map.of("type", "marketing", "to", "7"), 1)));
        Require.equal("rule", "match() for a request with only type=marketing", Optional.of(all),
                solution.rules().match(rules, new Request("messaging", Map.of("type", "marketing"), 1)));
        Require.equal("rule", "match() for a request in a domain without rules", Optional.empty(),
                solution.rules().match(rules, new Request("auth", Map.of("type", "marketing"), 1)));
    }

    @Test
    @Check(id = "P8", title = "Too many requests: 429, retry after 30 seconds", hint = "Seconds are rounded up.")
    void tooManyRequests(RateLimiterSolution solution) {
        Rule rule = new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 10, 60_000);
        Response response = solution.httpGate().respond(Optional.of(rule), new Verdict(false, 0, 29_001, false));
        Require.equal("http", "respond() for a request that must wait 29,001 ms", new Response(429,
                Map.of("X-RateLimit-Limit", "10",
                "X-RateLimit-Remaining", "0", "Retry-After", "30", "X-RateLimit-Retry-After", "30")), response);
    }

    @Test
    @Check(
            id = "P9",
            title = "Two machines, one permit: just one of two requests passes",
            schedules = 3,
            hint = "Read, check and write must be one step at the store.")
    void twoMachines(RateLimiterSolution solution, Schedules schedules) {
        Rule rule = new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 1, 60_000);
        schedules.forEach(schedule -> {
            World world =
                    new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                            .withLatency(Latency.millis(1, 5)));
            Fleet fleet = new Fleet(solution, solution.rules(), world, 2);
            var one = fleet.check(0, List.of(rule), rule, new Request("api", Map.of(), 1));
            var other = fleet.check(1, List.of(rule), rule, new Request("api", Map.of(), 1));
            world.runToRest();
            Require.that(
                    "limit",
                    one.result().allowed() != other.result().allowed(),
                    FixedText.of("Two machines checked a request at the same time, with one permit left. Exactly one"
                            + " must pass, but ",
                            one.result().allowed() ? "both passed." : "neither passed."));
        });
    }

    @Test
    @Check(
            id = "P10",
            title = "A client's backoff grows, and its delays vary",
            hint = "Use full jitter: draw the delay from 0 up to the current backoff range.")
    void backoff(RateLimiterSolution solution, Schedules schedules) {
        RetryPolicy policy = solution.retryPolicy(100, 1_000, 4);
        schedules.forEach(schedule -> {
            RandomSource random = schedule.stream("client");
            for (int attempt = 0; attempt < 4; attempt++) {
                long delay = policy.nextDelayMs(attempt, OptionalLong.of(50), random).orElse(-1);
                Require.that("retry", delay >= 50 && delay <= 50 + Math.min(1_000, 100L << attempt),
                        "A delay was missing or outside its range.",
                        "nextDelayMs for attempt " + attempt + ", with a server wait of 50 ms, must be from 50 to "
                                + (50 + Math.min(1_000, 100L << attempt)) + " ms, but is "
                                + (delay == -1 ? "empty" : delay + " ms") + ".");
            }
            Require.equal("retry", "With maxAttempts 4, nextDelayMs for attempt 4", OptionalLong.empty(),
                    policy.nextDelayMs(4, OptionalLong.empty(), random));
        });
    }

    @Test
    @Check(id = "P11", title = "Each key has its own limiter, until it has been idle",
            hint = "A key is forgotten when none of its requests has been admitted for the idle time.")
    void keyed(RateLimiterSolution solution) {
        KeyedLimiter keyed = solution.keyed(() -> Definition.fixedWindow(2, 60_000), 1_000);
        Require.equal("keys", "With 2 permits a minute, tryAcquire(\"a\", 0, 1)", new Allowed(1),
                keyed.tryAcquire("a", 0, 1));
        Require.equal("keys", "The first tryAcquire(\"b\", 0, 1)", new Allowed(1), keyed.tryAcquire("b", 0, 1));
        Require.equal("keys", "Just before the key is idle, tryAcquire(\"a\", 999, 1)", new Allowed(0),
                keyed.tryAcquire("a", 999, 1));
        Require.equal("keys", "After the key's idle time, tryAcquire(\"b\", 1000, 1)", new Allowed(1),
                keyed.tryAcquire("b", 1_000, 1));
    }

    @Test
    @Check(id = "P12", title = "The rule cache loads the rules, and sees a change",
            hint = "Load the rules immediately, then sleep for the refresh interval, and repeat forever.")
    void ruleCache(RateLimiterSolution solution, Schedules schedules) {
        List<Rule> first = List.of(new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 5, 1_000));
        List<Rule> second = List.of(new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 8, 1_000));
        schedules.forEach(schedule -> {
            RunningCache cache = new RunningCache(solution, solution.rules(), schedule, first, 1_000);
            cache.world().runFor(120);
            Require.equal("rules", "current() after the first load", first, cache.current());
            cache.source().change(second);
            cache.world().runFor(1_200);
            Require.equal("rules", "The limit of the cached rule after a refresh", Optional.of(8L), cache.limit());
        });
    }

    @Test
    @Check(id = "P13", title = "One region uses up the limit, and the other learns of it",
            hint = "Keep one count per region, send your own count to the others at each interval, and add up all"
                    + " counts.")
    void edge(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            EdgeMonitor edge = new EdgeMonitor(solution, 2, 2, 10_000, 100, 10, LinkOptions.LAN, schedule);
            edge.request(0, "k");
            edge.request(0, "k");
            edge.runFor(200);
            edge.request(1, "k");
        });
    }
}
