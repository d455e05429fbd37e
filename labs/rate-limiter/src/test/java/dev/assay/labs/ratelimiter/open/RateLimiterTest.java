package dev.assay.labs.ratelimiter.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.RandomSource;
import dev.assay.labs.ratelimiter.Admission;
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
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.Scheduled;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.labs.ratelimiter.testbed.AfterOutages;
import dev.assay.labs.ratelimiter.testbed.Definition;
import dev.assay.labs.ratelimiter.testbed.Departures;
import dev.assay.labs.ratelimiter.testbed.Describe;
import dev.assay.labs.ratelimiter.testbed.EdgeMonitor;
import dev.assay.labs.ratelimiter.testbed.EdgeReports;
import dev.assay.labs.ratelimiter.testbed.Fleet;
import dev.assay.labs.ratelimiter.testbed.Jitter;
import dev.assay.labs.ratelimiter.testbed.LimiterKind;
import dev.assay.labs.ratelimiter.testbed.RunningCache;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Small examples of the contract's rules. The hidden tests check the same rules with many more inputs. */
@Part(id = "P", title = "Public tests")
final class RateLimiterTest {
    private static final Rejected NEVER = new Rejected(Rejected.NEVER);

    /** A limiter, and the call that created it. */
    private record Example(String name, Limiter limiter) {
        void expect(long now, long permits, Decision expected, String reason) {
            Decision actual = limiter.tryAcquire(now, permits);
            if (!expected.equals(actual)) {
                throw wrong("decision", name + ".tryAcquire(" + now + ", " + permits + ")",
                        Describe.decision(expected), Describe.decision(actual), reason);
            }
        }
    }

    static Violation wrong(String rule, String call, Object expected, Object actual, String reason) {
        return Violation.of(rule, "A call did not return the result of the example.",
                call + " must be " + expected + ", because " + reason + ". It was " + actual + ".");
    }

    @Test
    @Check(id = "P1", title = "Token bucket: four tokens, two a second")
    void tokenBucket(RateLimiterSolution solution) {
        Burst.measure("token bucket", () -> solution.tokenBucket(10, 10, 1_000));
        Example bucket = new Example("tokenBucket(4, 2, 1000)", solution.tokenBucket(4, 2, 1_000));
        bucket.expect(0, 3, new Allowed(1), "the bucket starts with 4 tokens");
        bucket.expect(0, 2, new Rejected(500), "1 token is left, and the second takes 500 ms");
        bucket.expect(750, 2, new Allowed(0), "1 token was left at 0 ms, and 1.5 have been added since");
        bucket.expect(1_000, 1, new Allowed(0), "half a token was left at 750 ms, and half a token has been added");
        bucket.expect(1_000, 5, NEVER, "5 permits exceed the capacity of 4");
        bucket.expect(60_000, 1, new Allowed(3), "the bucket refills only up to its capacity of 4");
        thirds(new Example("tokenBucket(2, 3, 1000)", solution.tokenBucket(2, 3, 1_000)));
    }

    /** A token takes 333 1/3 ms. */
    private static void thirds(Example bucket) {
        bucket.expect(0, 2, new Allowed(0), "both permits are available at the start");
        bucket.expect(0, 1, new Rejected(334), "the next token takes 333 1/3 ms, and retry times are rounded up");
        bucket.expect(333, 1, new Rejected(1), "only 0.999 tokens have been added since 0 ms");
        bucket.expect(334, 1, new Allowed(0), "1.002 tokens have been added since 0 ms");
        bucket.expect(667, 1, new Allowed(0), "0.002 tokens were left at 334 ms, and 0.999 have been added since");
    }

    @Test
    @Check(id = "P2", title = "Leaking bucket: a burst of six into a queue of three")
    void leakingBucket(RateLimiterSolution solution) {
        Burst.measureQueue(() -> solution.leakingBucket(10, 100));
        LeakingBucket bucket = solution.leakingBucket(3, 100);
        offer(bucket, 0, new Scheduled(0, 0), "the first request leaves immediately and does not wait");
        offer(bucket, 0, new Scheduled(100, 1), "the second request waits until 100 ms after the first");
        offer(bucket, 0, new Scheduled(200, 2), "the third request waits behind the second");
        offer(bucket, 0, new Scheduled(300, 3), "the fourth request takes the last place in the queue");
        offer(bucket, 0, new Dropped(100), "3 requests are waiting, and the first of them leaves at 100 ms");
        offer(bucket, 0, new Dropped(100), "the dropped request before it changed nothing");
        offer(bucket, 150, new Scheduled(400, 3), "the requests that leave at 200 and 300 ms are still waiting");
        offer(bucket, 150, new Dropped(50), "3 requests are waiting, and the first of them leaves at 200 ms");
        offer(bucket, 1_000, new Scheduled(1_000, 0), "the last request left at 400 ms");
        offer(bucket, 1_030, new Scheduled(1_100, 1),
                "the last request left at 1000 ms, and idle time earns no credit");
    }

    private static void offer(LeakingBucket bucket, long now, Admission expected, String reason) {
        Admission actual = bucket.offer(now);
        if (!expected.equals(actual)) {
            throw wrong("decision", "leakingBucket(3, 100).offer(" + now + ")", expected, actual, reason);
        }
    }

    @Test
    @Check(id = "P3", title = "Fixed window: five requests before a boundary and five after it")
    void fixedWindow(RateLimiterSolution solution) {
        Burst.measure("fixed window", () -> solution.fixedWindow(10, 1_000));
        Example window = new Example("fixedWindow(5, 60000)", solution.fixedWindow(5, 60_000));
        window.expect(59_000, 3, new Allowed(2), "it takes 3 of the window's 5 permits");
        window.expect(59_500, 3, new Rejected(500), "2 permits are left, and the next window starts at 60000 ms");
        window.expect(59_999, 2, new Allowed(0), "3 permits were admitted, and the rejected request does not count");
        window.expect(60_000, 5, new Allowed(0), "a new window starts at 60000 ms");
        window.expect(60_000, 6, NEVER, "6 permits exceed the limit of 5");
    }

    @Test
    @Check(id = "P4", title = "Sliding log: two in a minute")
    void slidingLog(RateLimiterSolution solution) {
        Burst.measure("sliding log", () -> solution.slidingLog(10, 1_000));
        Example log = new Example("slidingLog(2, 60000)", solution.slidingLog(2, 60_000));
        log.expect(1_000, 1, new Allowed(1), "the log is empty");
        log.expect(30_000, 1, new Allowed(0), "the log has one entry, from 1000 ms");
        log.expect(50_000, 1, new Rejected(11_000), "the log is full until its oldest entry leaves at 61000 ms");
        log.expect(61_000, 1, new Allowed(0),
                "the entry from 1000 ms is exactly one window old, and the rejected request was not logged");
        log.expect(61_000, 2, new Rejected(60_000), "2 permits fit only when both entries have left, at 121000 ms");
        log.expect(61_000, 3, NEVER, "3 permits exceed the limit of 2");
        log.expect(121_000, 2, new Allowed(0), "both entries have left, and the request takes 2 permits");
        log.expect(121_000, 1, new Rejected(60_000), "the previous request took both permits");
    }

    @Test
    @Check(id = "P5", title = "Sliding counter: 6.5 of 7 lets one more pass")
    void slidingCounter(RateLimiterSolution solution) {
        Burst.measure("sliding counter", () -> solution.slidingCounter(10, 1_000));
        Example counter = new Example("slidingCounter(7, 60000)", solution.slidingCounter(7, 60_000));
        counter.expect(30_000, 5, new Allowed(2), "it takes 5 of 7 permits, and there is no previous window");
        counter.expect(66_000, 2, new Allowed(1),
                "the estimate afterwards is 5 * 0.9 + 2 = 6.5, and one more permit passes while it is below 7");
        counter.expect(78_000, 1, new Allowed(1),
                "the estimate afterwards is 5 * 0.7 + 3 = 6.5, and one more permit passes while it is below 7");
        counter.expect(78_000, 1, new Allowed(0), "the estimate of 5 * 0.7 + 3 = 6.5 is below 7");
        counter.expect(78_000, 1, new Rejected(6_001),
                "the estimate of 5 * 0.7 + 4 falls to exactly 7 at 84000 ms, and must be below 7");
        counter.expect(84_001, 1, new Allowed(0), "the estimate is just below 7, as rejected requests do not count");
        counter.expect(180_000, 7, new Allowed(0), "the window directly before this one had no requests");
        counter.expect(180_000, 1, new Rejected(60_001), "the estimate stays at 7 until 1 ms into the next window");
        counter.expect(180_000, 8, NEVER, "8 permits exceed the limit of 7");
    }

    @Test
    @Check(id = "P6", title = "GCRA answers as a token bucket does")
    void gcra(RateLimiterSolution solution) {
        Burst.measure("GCRA", () -> solution.gcra(10, 10, 1_000));
        Example gcra = new Example("gcra(3, 1, 100)", solution.gcra(3, 1, 100));
        gcra.expect(1_000, 2, new Allowed(1), "a full bucket has 3 tokens, however long it has been idle");
        gcra.expect(1_000, 2, new Rejected(100), "1 token is left, and the second takes 100 ms");
        gcra.expect(1_100, 2, new Allowed(0), "1 token has been added, and the rejected request took none");
        gcra.expect(1_150, 1, new Rejected(50), "half a token has been added since 1100 ms");
        gcra.expect(1_150, 4, NEVER, "4 permits exceed the burst of 3");
        thirds(new Example("gcra(2, 3, 1000)", solution.gcra(2, 3, 1_000)));
    }

    private static Rule rule(long limit, Descriptor... descriptors) {
        return new Rule("api", List.of(descriptors), Algorithm.FIXED_WINDOW, limit, 1_000);
    }

    private static Request request(Map<String, String> attributes) {
        return new Request("api", attributes, 1);
    }

    @Test
    @Check(id = "P7", title = "The most specific rule wins")
    void rules(RateLimiterSolution solution) {
        RuleMatcher matcher = solution.rules();
        Rule ads = rule(5, new Descriptor("type", "ad"));
        Rule perUser = rule(1, new Descriptor("type", null), new Descriptor("to", null));
        Rule anyType = rule(9, new Descriptor("type", null));
        Rule anyTypeAgain = rule(2, new Descriptor("type", null));
        List<Rule> rules = List.of(anyType, ads, perUser, anyTypeAgain);
        match(matcher, rules, request(Map.of("type", "ad", "to", "7")), Optional.of(perUser),
                "it is the matching rule with the most descriptors");
        match(matcher, rules, request(Map.of("type", "ad", "ip", "1")), Optional.of(ads),
                "the request has no attribute \"to\", and an exact value beats null");
        match(matcher, rules, request(Map.of("type", "AD")), Optional.of(anyType),
                "\"AD\" is not \"ad\", and the first of two equally specific rules wins");
        match(matcher, rules, new Request("auth", Map.of("type", "ad"), 1), Optional.empty(),
                "no rule has the domain \"auth\"");
    }

    private static void match(RuleMatcher matcher, List<Rule> rules, Request request, Optional<Rule> expected,
            String reason) {
        Optional<Rule> actual = matcher.match(rules, request);
        if (!expected.equals(actual)) {
            throw wrong("rule", "match() for " + Describe.request(request), Describe.match(expected),
                    actual == null ? "null" : Describe.match(actual), reason);
        }
    }

    @Test
    @Check(id = "P8", title = "Too many requests: 429, retry after 30 seconds")
    void tooManyRequests(RateLimiterSolution solution) {
        Response expected = new Response(429, Map.of("X-RateLimit-Limit", "10", "X-RateLimit-Remaining", "0",
                "Retry-After", "30", "X-RateLimit-Retry-After", "30"));
        respond(solution, Optional.of(rule(10)), new Verdict(false, 0, 29_001, false), expected,
                "a rejection has all four headers, with the wait rounded up to whole seconds");
        respond(solution, Optional.of(rule(10)), new Verdict(false, 0, 30_000, false), expected,
                "30000 ms are exactly 30 seconds");
    }

    private static void respond(RateLimiterSolution solution, Optional<Rule> rule, Verdict verdict, Response expected,
            String reason) {
        Response actual = solution.httpGate().respond(rule, verdict);
        if (!expected.equals(actual)) {
            throw wrong("http", "respond() for " + Describe.verdict(verdict), expected, actual, reason);
        }
    }

    @Test
    @Check(id = "P9", title = "Two machines, one permit: just one of two requests passes")
    void twoMachines(RateLimiterSolution solution, Schedules schedules) {
        Rule rule = new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 1, 60_000);
        schedules.forEach(schedule -> {
            // With equal delays, both machines reach the store before either has its answer.
            World world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                    .withLatency(Latency.millis(2, 2)));
            Fleet fleet = new Fleet(solution, solution.rules(), world, 2);
            var one = fleet.check(0, List.of(rule), rule, request(Map.of()));
            var other = fleet.check(1, List.of(rule), rule, request(Map.of()));
            world.runToRest();
            Require.that(
                    "limit",
                    one.result().allowed() != other.result().allowed(),
                    FixedText.of("Two machines called check() at the same time, with one permit left. Exactly one"
                            + " request must pass, but ",
                            one.result().allowed() ? "both passed." : "neither passed."));
        });
    }

    @Test
    @Check(id = "P10", title = "A client's backoff grows, and its delays vary")
    void backoff(RateLimiterSolution solution, Schedules schedules) {
        RetryPolicy policy = solution.retryPolicy(100, 1_000, 80);
        schedules.forEach(schedule -> {
            RandomSource random = schedule.fixedStream("client");
            delays(policy, random, 0, 100);
            delays(policy, random, 3, 800);
            delays(policy, random, 64, 1_000);
            if (schedule.includes("both ends")) {
                Jitter.requireUniform(solution, schedule.fixedStream("both ends"), 1, 1, 0);
            }
            Require.equal("retry", "With maxAttempts 80, nextDelayMs() for attempt 80", OptionalLong.empty(),
                    policy.nextDelayMs(80, OptionalLong.empty(), random));
        });
    }

    /** All delays must be in their range, and some must be in its lowest and its highest third. */
    private static void delays(RetryPolicy policy, RandomSource random, int attempt, long range) {
        LongSummaryStatistics delays = new LongSummaryStatistics();
        for (int i = 0; i < 60; i++) {
            OptionalLong delay = policy.nextDelayMs(attempt, OptionalLong.of(50), random);
            Require.that("retry", delay.isPresent(),
                    "nextDelayMs() must return a delay while attempt < maxAttempts, but it was empty.");
            delays.accept(delay.getAsLong());
        }
        long min = delays.getMin() - 50;
        long max = delays.getMax() - 50;
        if (min < 0 || min > range / 3 || max < range - range / 3 || max > range) {
            throw Violation.of("retry", "The delays were not spread over their range.",
                    "With baseMs 100, capMs 1000 and a server delay of 50 ms, nextDelayMs() for attempt " + attempt
                            + " must be spread evenly from 50 to " + (50 + range) + " ms. In 60 calls, it was from "
                            + delays.getMin() + " to " + delays.getMax() + " ms.");
        }
    }

    @Test
    @Check(id = "P11", title = "Each key has its own limiter, until it has been idle")
    void keyed(RateLimiterSolution solution) {
        KeyedLimiter keyed = solution.keyed(() -> Definition.fixedWindow(2, 60_000), 1_000);
        acquire(keyed, "a", 0, 1, new Allowed(1), "each key's limiter has 2 permits a minute");
        acquire(keyed, "b", 0, 2, new Allowed(0), "\"b\" has its own limiter with 2 permits");
        acquire(keyed, "a", 999, 1, new Allowed(0), "\"a\" has been idle for only 999 of 1000 ms");
        Require.that("keys", keyed.tryAcquire("b", 999, 1) instanceof Rejected,
                "tryAcquire(\"b\", 999, 1) must be rejected, because \"b\" has used its 2 permits, but it was not.");
        acquire(keyed, "b", 1_000, 1, new Allowed(1),
                "the last admission of \"b\" was the whole idle time of 1000 ms ago, so it gets a new limiter");
        Require.that("keys", keyed.tryAcquire("a", 1_500, 1) instanceof Rejected,
                "tryAcquire(\"a\", 1500, 1) must be rejected, because the admission at 999 ms keeps the key and its"
                        + " used permits, but it was not.");
        acquire(keyed, "c", 5_000, 1, new Allowed(1), "\"c\" is a new key");
        acquire(keyed, "c", 5_000, 1, new Allowed(0), "\"c\" has used one of its 2 permits");
        Require.equal("memory", "trackedKeys() after \"a\" and \"b\" have become idle and \"c\" was admitted", 1,
                keyed.trackedKeys());
    }

    private static void acquire(KeyedLimiter keyed, String key, long now, long permits, Decision expected,
            String reason) {
        Decision actual = keyed.tryAcquire(key, now, permits);
        if (!expected.equals(actual)) {
            throw wrong("keys", "tryAcquire(\"" + key + "\", " + now + ", " + permits + ") of a keyed limiter",
                    expected, Describe.decision(actual), reason);
        }
    }

    @Test
    @Check(id = "P12", title = "The rule cache loads the rules, and sees a change")
    void ruleCache(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RunningCache cache = new RunningCache(solution, solution.rules(), schedule, List.of(rule(5)), 500);
            current(cache, 120, List.of(rule(5)), "run() loads the rules as soon as it starts");
            cache.source().change(List.of(rule(8)));
            current(cache, 620, List.of(rule(8)), "the rules changed more than the refresh interval of 500 ms ago");
            Require.equal("rules", "The limit of the rule that the cache's match() returned", Optional.of(8L),
                    cache.limit());
        });
    }

    private static void current(RunningCache cache, long afterMillis, List<Rule> expected, String reason) {
        cache.world().runFor(afterMillis);
        List<Rule> actual = cache.current();
        if (!expected.equals(actual)) {
            throw wrong("rules", "current() at " + cache.world().nowMillis() + " ms", Describe.rules(expected),
                    Describe.rules(actual), reason);
        }
    }

    @Test
    @Check(id = "P13", title = "Two regions share a limit for each key and window")
    void edge(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // The limit is 3 in 1,000 ms, and the sync interval is 100 ms. The monitor checks every decision.
            EdgeMonitor edge = new EdgeMonitor(solution, 2, 3, 1_000, 100, 10, LinkOptions.LAN, schedule);
            edge.request(0, "k");
            edge.runFor(350); // region 1 may hear of this admission several times, and must count it once
            edge.request(1, "k");
            edge.request(1, "k");
            edge.runFor(120);
            edge.request(0, "k"); // rejected: both regions know of 3 admissions
            edge.request(1, "k");
            edge.request(0, "other"); // admitted: each key has its own limit
            edge.runFor(530);
            edge.request(0, "k"); // admitted: a new window has begun
            edge.runFor(50);
            edge.request(1, "k");

            // Here every message takes 300 ms, so a report can arrive after its window has ended.
            EdgeMonitor slow =
                    new EdgeMonitor(solution, 2, 1, 1_000, 100, 300, LinkOptions.delay(300_000, 300_000), schedule);
            slow.runFor(850);
            slow.request(0, "k");
            slow.runFor(450);
            slow.request(1, "k"); // admitted: region 0's admission belongs to the previous window

            if (schedule.includes("reports in time")) {
                EdgeMonitor busy = new EdgeMonitor(solution, 2, 100, 1_000, 100, 10, LinkOptions.LAN, schedule);
                EdgeReports reports = new EdgeReports(busy, 100, 1_000, 100);
                for (int i = 0; i < 6; i++) {
                    reports.request(0, "k");
                    busy.runFor(101);
                    reports.requireReported();
                }
            }
        });
    }

    @Test
    @Check(
            id = "P14",
            title = "A clock that steps back counts as the largest time seen",
            hint = "If this algorithm passes its own example, check that it uses the largest time of all calls so far,"
                    + " including rejected ones.",
            hintFor = {"decision", "remaining", "retry-after"})
    void clockStepsBack(RateLimiterSolution solution) {
        // The calls at 5,400 ms are rejected, but their time still counts as seen.
        for (LimiterKind kind : LimiterKind.values()) {
            Limiter limiter = kind.of(solution, 1, 1, 1_000);
            Definition definition = kind.definition(1, 1, 1_000);
            for (long now : new long[] {5_000, 5_400, 3_000, 5_400}) {
                definition.compare(limiter, now, 1);
            }
        }
        LeakingBucket bucket = solution.leakingBucket(1, 1_000);
        Departures departures = new Departures(1, 1_000);
        for (long now : new long[] {5_000, 5_000, 5_400, 3_000}) {
            departures.compare(bucket, now);
        }
        KeyedLimiter keyed = solution.keyed(() -> Definition.fixedWindow(2, 1_000), 1_500);
        acquire(keyed, "a", 5_000, 1, new Allowed(1), "\"a\" is a new key with 2 permits a second");
        acquire(keyed, "b", 3_000, 1, new Allowed(1), "\"b\" is a new key with 2 permits a second");
        acquire(keyed, "b", 5_000, 1, new Allowed(0),
                "the clock had stepped back for the previous call of \"b\", which therefore counts as made at 5000 ms");
    }

    @Test
    @Check(
            id = "P15",
            title = "Real timestamps and windows of a month",
            hint = "If this algorithm passes its own example, look for an overflow. Neither these times nor this"
                    + " window fit into an int.",
            hintFor = {"decision", "remaining", "retry-after"})
    void largeNumbers(RateLimiterSolution solution) {
        long month = Definition.MAX_WINDOW_MS;
        for (LimiterKind kind : LimiterKind.values()) {
            Limiter limiter = kind.of(solution, 2, 1, month);
            Definition definition = kind.definition(2, 1, month);
            for (long later : new long[] {0, 1, month, 3 * month}) {
                definition.compare(limiter, Definition.TODAY_MS + later, 2);
            }
        }
    }

    @Test
    @Check(id = "P16", title = "Each caller has its own counter under each rule")
    void counterKeys(RateLimiterSolution solution) {
        RuleMatcher matcher = solution.rules();
        Rule rule = rule(5, new Descriptor("user", null), new Descriptor("ip", null));
        Request ann = request(Map.of("user", "ann", "ip", "1"));
        differ(matcher, rule, ann, rule, request(Map.of("user", "Ann", "ip", "1")));
        // A value can also contain whatever your own keys have between two values.
        String format = matcher.counterKey(List.of(rule), rule, request(Map.of("user", "qqq", "ip", "zzz")));
        Matcher between = Pattern.compile("(?s)qqq(.*)zzz").matcher(String.valueOf(format));
        for (String separator : List.of("", ":", "|", " ", between.find() ? between.group(1) : ",")) {
            differ(matcher, rule, request(Map.of("user", "a" + separator + "b", "ip", "c")),
                    rule, request(Map.of("user", "a", "ip", "b" + separator + "c")));
        }
        for (Rule other : List.of(
                new Rule("api", rule.descriptors(), Algorithm.FIXED_WINDOW, 9, 1_000),
                new Rule("api", rule.descriptors(), Algorithm.FIXED_WINDOW, 5, 9_000),
                new Rule("api", rule.descriptors(), Algorithm.SLIDING_LOG, 5, 1_000),
                rule(5, new Descriptor("user", "ann"), new Descriptor("ip", null)))) {
            differ(matcher, rule, ann, other, ann);
        }
        Request namedNull = request(Map.of("user", "null", "ip", "1"));
        differ(matcher, rule, namedNull, rule(5, new Descriptor("user", "null"), new Descriptor("ip", null)), namedNull);
        Request again = new Request("api", Map.of("user", "ann", "ip", "1", "path", "/"), 2);
        String expected = matcher.counterKey(List.of(rule), rule, ann);
        String actual = matcher.counterKey(List.of(rule(7), rule), rule, again);
        if (!Objects.equals(expected, actual)) {
            throw wrong("key", "counterKey() for " + Describe.request(again), Describe.text(expected),
                    Describe.text(actual), "that was this caller's key before. The cost, the other rules in the list"
                            + " and attributes that the rule does not name must not change it");
        }
    }

    private static void differ(RuleMatcher matcher, Rule rule, Request request, Rule otherRule, Request other) {
        List<Rule> rules = List.of(rule, otherRule);
        String key = matcher.counterKey(rules, rule, request);
        if (Objects.equals(key, matcher.counterKey(rules, otherRule, other))) {
            throw Violation.of("key", "counterKey() returned the same key for two different counters.",
                    "counterKey() must return different keys for (1) " + Describe.request(request) + " under "
                            + Describe.rule(rule) + " and (2) " + Describe.request(other) + " under "
                            + (rule.equals(otherRule) ? "the same rule" : Describe.rule(otherRule))
                            + ", but returned " + Describe.text(key) + " for both.");
        }
    }

    @Test
    @Check(id = "P17", title = "The rule cache keeps its rules through an invalid list and an outage")
    void staleRules(RateLimiterSolution solution, Schedules schedules) {
        List<Rule> valid = List.of(rule(5));
        Rule repeated = rule(5, new Descriptor("user", "ann"), new Descriptor("user", null));
        schedules.forEach(schedule -> {
            RunningCache cache = new RunningCache(solution, solution.rules(), schedule, valid, 500);
            current(cache, 120, valid, "run() loads the rules as soon as it starts");
            cache.source().change(List.of(rule(8), rule(0)));
            current(cache, 620, valid, "the new list has a rule with the limit 0, and is refused as a whole");
            cache.source().change(List.of(repeated));
            current(cache, 620, valid, "the new list has a rule that names an attribute twice");
            cache.source().isDown(cache.world().nowMillis(), cache.world().nowMillis() + 700);
            current(cache, 700, valid, "the old rules stay in force while load() throws OutcomeUnknown");
            cache.source().change(List.of());
            current(cache, 620, List.of(), "run() keeps loading after an invalid list and an outage, and the source"
                    + " now has an empty list, which is valid");
            if (schedule.includes("few loads")) {
                cache.requireFewLoads();
            }
        });
    }

    @Test
    @Check(id = "P18", title = "Responses without a rule, when allowed, when degraded, and when a retry cannot help")
    void otherResponses(RateLimiterSolution solution) {
        Optional<Rule> rule = Optional.of(rule(10));
        respond(solution, Optional.empty(), new Verdict(true, 0, 0, false), new Response(200, Map.of()),
                "the request has no rule");
        respond(solution, rule, new Verdict(true, 7, 0, false),
                new Response(200, Map.of("X-RateLimit-Limit", "10", "X-RateLimit-Remaining", "7")),
                "an allowed request gets only the limit and the remaining permits");
        respond(solution, rule, new Verdict(true, 0, 0, true), new Response(200, Map.of("X-RateLimit-Limit", "10")),
                "the remaining permits of a degraded verdict are unknown");
        respond(solution, rule, new Verdict(false, 0, Rejected.NEVER, false),
                new Response(429, Map.of("X-RateLimit-Limit", "10", "X-RateLimit-Remaining", "0")),
                "a retry can never succeed");
    }

    @Test
    @Check(id = "P23", title = "After many outages, the rule cache is as good as new")
    void cacheRecovery(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.ruleCache(solution, solution.rules(), schedule));
    }
}
