package dev.assay.labs.ratelimiter.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.HttpGate;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Response;
import dev.assay.labs.ratelimiter.RetryPolicy;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.labs.ratelimiter.testbed.Definition;
import dev.assay.labs.ratelimiter.testbed.Describe;
import dev.assay.labs.ratelimiter.testbed.Jitter;
import dev.assay.labs.ratelimiter.testbed.RunningCache;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random rules and requests: matching, counter keys, the rule cache, HTTP responses and retries. */
@Part(id = Part.STRESS, title = "Stress")
final class RuleStress {
    private static final List<String> ATTRIBUTES = List.of("user", "ip", "path");
    private static final List<String> VALUES = List.of("x", "x", "X", "", " x", "null", "*", "Aa", "BB");
    private static final String SEPARATORS = ":|,=/; #-_\0\\\"";

    private static Rule rule(RandomStream random, List<String> values) {
        List<Descriptor> descriptors = Draw.shuffled(random, ATTRIBUTES).stream()
                .limit(random.nextInt(4))
                .map(key -> new Descriptor(key, random.chance(600) ? null : Draw.from(random, values)))
                .toList();
        return new Rule(
                Draw.oneOf(random, "api", "api", "api", "API"),
                descriptors,
                Draw.oneOf(random, Algorithm.values()),
                Draw.oneOf(random, 1, 11),
                Draw.oneOf(random, 1, 11));
    }

    private static List<Rule> rules(RandomStream random, List<String> values, int count) {
        return Stream.generate(() -> rule(random, values)).limit(count).toList();
    }

    private static boolean fits(Rule rule, Request request) {
        return rule.domain().equals(request.domain())
                && rule.descriptors().stream()
                        .allMatch(wanted -> request.attributes().containsKey(wanted.key())
                                && (wanted.value() == null
                                        || wanted.value()
                                                .equals(request.attributes().get(wanted.key()))));
    }

    @Test
    @Check(id = "X5", title = "Random requests are matched against random rules", schedules = 30)
    void matching(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("rules");
            RuleMatcher matcher = solution.rules();
            List<String> values = Draw.shuffled(random, VALUES).subList(0, 1 + random.nextInt(3));
            for (int count = 0; count <= 6; count++) {
                List<Rule> rules = rules(random, values, count);
                Map<String, String> attributes = new TreeMap<>();
                ATTRIBUTES.stream()
                        .filter(_ -> random.chance(800))
                        .forEach(key -> attributes.put(key, Draw.from(random, values)));
                Request request = new Request("api", attributes, 1);
                requireMatch(rules, request, matcher.match(rules, request));
            }
        });
    }

    static Optional<Rule> best(List<Rule> rules, Request request) {
        Comparator<Rule> specificity = Comparator.<Rule>comparingInt(
                        rule -> rule.descriptors().size())
                .thenComparingLong(rule -> rule.descriptors().stream()
                        .filter(one -> one.value() != null)
                        .count());
        // Among equally specific rules, the earlier one stays.
        return rules.stream()
                .filter(rule -> fits(rule, request))
                .reduce((one, next) -> specificity.compare(next, one) > 0 ? next : one);
    }

    static void requireMatch(List<Rule> rules, Request request, Optional<Rule> match) {
        Optional<Rule> best = best(rules, request);
        if (!best.equals(match)) {
            List<Rule> fitting =
                    rules.stream().filter(rule -> fits(rule, request)).toList();
            throw Violation.of(
                    "rule",
                    "match() did not return the most specific rule that matches the request.",
                    "match() for " + Describe.request(request) + " must be " + Describe.match(best)
                            + ", but was "
                            + Describe.match(match) + ". The matching rules, in their order, are "
                            + Describe.rules(fitting) + ".");
        }
    }

    /** What a counter belongs to. */
    private record Caller(Rule rule, List<String> values) {
        @Override
        public String toString() {
            return Describe.rule(rule) + " with the values "
                    + values.stream().map(Describe::text).toList();
        }
    }

    @Test
    @Check(id = "X6", title = "Counter keys of random rules and similar callers", schedules = 13)
    void counterKeys(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("callers");
            RuleMatcher matcher = solution.rules();
            String separator = Draw.text(random, SEPARATORS, 1);
            List<String> values = random.chance(300)
                    ? VALUES
                    : List.of("", "x", separator, "x" + separator, separator + "x", "x" + separator + "x");
            List<Rule> rules = new ArrayList<>(rules(random, values, 3));
            Rule base = rules.getFirst();
            List<Descriptor> anyValue = base.descriptors().stream()
                    .map(one -> new Descriptor(one.key(), null))
                    .toList();
            rules.add(new Rule(base.domain(), anyValue, base.algorithm(), base.limit(), base.windowMs()));
            rules.add(new Rule(
                    Draw.oneOf(random, base.domain(), "web"),
                    base.descriptors(),
                    Draw.oneOf(random, Algorithm.values()),
                    Draw.oneOf(random, 1, 11),
                    Draw.oneOf(random, 1, 11)));
            Map<String, Caller> callers = new HashMap<>();
            for (int i = 0; i < 80; i++) {
                Rule rule = Draw.from(random, rules);
                Map<String, String> attributes = new LinkedHashMap<>();
                rule.descriptors()
                        .forEach(one -> attributes.put(
                                one.key(), one.value() == null ? Draw.from(random, values) : one.value()));
                Caller caller = new Caller(rule, List.copyOf(attributes.values()));
                String key = matcher.counterKey(rules, rule, new Request(rule.domain(), attributes, 1));
                Require.that("key", key != null, "counterKey() returned null instead of a string.");
                Caller other = callers.computeIfAbsent(key, _ -> caller);
                if (!caller.equals(other)) {
                    throw Violation.of(
                            "key",
                            "counterKey() returned the same key for two requests that differ in their rule or in the value of a named attribute.",
                            "counterKey() must return different keys for (1) " + caller + " and (2) " + other
                                    + ", but returned " + Describe.text(key) + " for both.");
                }
                attributes.put("agent", "curl");
                Require.matches(
                        "key",
                        "counterKey() returned another key for the same caller and rule. The cost, attributes that"
                                + " the rule does not name, and the other rules must not affect the key.",
                        "counterKey() for the same caller with another cost, an attribute that the rule does not name, and no other rules in the list",
                        key,
                        matcher.counterKey(List.of(rule), rule, new Request(rule.domain(), attributes, 2)));
            }
        });
    }

    static Rule invalid(RandomStream random) {
        long belowOne = Draw.oneOf(random, 0L, -1L);
        List<Descriptor> repeated = Draw.shuffled(
                random, List.of(new Descriptor("user", "x"), new Descriptor("ip", null), new Descriptor("user", null)));
        return Draw.oneOf(
                random,
                new Rule("", List.of(), Algorithm.FIXED_WINDOW, 1, 1),
                new Rule("api", repeated, Algorithm.FIXED_WINDOW, 1, 1),
                new Rule("api", List.of(), Algorithm.SLIDING_LOG, belowOne, 1),
                new Rule("api", List.of(), Algorithm.SLIDING_LOG, 1, belowOne));
    }

    @Test
    @Check(id = "X7", title = "The rule cache sees valid lists, invalid lists and outages", schedules = 10)
    void cache(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            long refresh = Draw.oneOf(random, 200L, 1_000L, 30_000L);
            List<Rule> inForce = rules(random, VALUES, 1);
            RuleMatcher matcher = solution.rules();
            RunningCache cache = new RunningCache(solution, matcher, schedule, inForce, refresh);
            World world = cache.world();
            Require.matches(
                    "rules",
                    "Before the first load, current() did not return an empty list.",
                    "current() before the first load",
                    List.of(),
                    cache.current());
            world.runFor(120);
            Require.matches(
                    "rules",
                    "After the first load, which run() must start at once, current() did not return the loaded rules.",
                    "current() 120 ms after the start",
                    inForce,
                    cache.current());
            for (int change = 0; change < 10; change++) {
                List<Rule> next = new ArrayList<>(rules(random, VALUES, random.nextInt(3)));
                boolean isValid = random.chance(600);
                if (!isValid) {
                    next.add(random.nextInt(next.size() + 1), invalid(random));
                }
                long outage = random.chance(250) ? random.nextLong(refresh, 20 * refresh) : 0;
                cache.source().isDown(world.nowMillis(), world.nowMillis() + outage);
                world.runFor(60); // a load that was in flight has ended
                cache.source().change(next);
                if (outage > 0) {
                    world.runFor(outage - 80);
                    Require.matches(
                            "rules",
                            "While the source was down, current() did not return the last valid list.",
                            "current() while the source is down",
                            inForce,
                            cache.current());
                    world.runFor(20);
                }
                world.runFor(refresh + 120);
                inForce = isValid ? next : inForce;
                cache.awaitLateRefresh(inForce);
                Require.matches(
                        "rules",
                        "One refresh interval after the source changed, current() did not return the last valid list"
                                + " that the source had offered.",
                        "With refreshMs " + refresh + ", current() " + (refresh + 120)
                                + " ms after the source changed to the " + (isValid ? "valid" : "invalid") + " list "
                                + Describe.rules(next),
                        inForce,
                        cache.current());
                Request request = new Request("api", Map.of("user", "u"), 1);
                Require.matches(
                        "rules",
                        "The cache's match() did not return the rule that the RuleMatcher selects from the current"
                                + " rules.",
                        "The limit of the rule that the cache's match() returned",
                        matcher.match(inForce, request).map(Rule::limit),
                        cache.limit());
            }
            cache.requireFewLoads();
        });
    }

    @Test
    @Check(
            id = "X22",
            title = "Loads of the rules take longer than the refresh interval",
            hint = "After a slow load or a timeout, no time is left of the interval, and sleep() refuses a negative"
                    + " time. Sleep for at least 0 ms, and keep loading.",
            hintFor = {"API", "rules"})
    void slowLoads(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            // A load takes 2 to 40 ms, and a timeout 50 ms.
            RunningCache cache = new RunningCache(solution, solution.rules(), schedule, List.of(), 10);
            World world = cache.world();
            for (long outage : List.of(0L, 200L, 0L)) {
                cache.source().isDown(world.nowMillis(), world.nowMillis() + outage);
                List<Rule> next = rules(random, VALUES, 2);
                cache.source().change(next);
                world.runFor(outage + 500);
                Require.matches(
                        "rules",
                        "After loads that took longer than the refresh interval, run() no longer refreshed the rules.",
                        "With refreshMs 10 and slower loads, current() 500 ms after the source offered a new list",
                        next,
                        cache.current());
            }
        });
    }

    @Test
    @Check(id = "X8", title = "HTTP responses to random verdicts", schedules = 30)
    void http(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("verdicts");
            long limit = Draw.scaled(random, 1, Definition.MAX_AMOUNT);
            long left = Draw.scaled(random, 0, limit - 1);
            long seconds = Draw.scaled(random, 1, Definition.MAX_WINDOW_MS / 1_000);
            long wait = seconds * 1_000 - Draw.scaled(random, 0, 999);
            Optional<Rule> rule = Optional.of(new Rule("api", List.of(), Algorithm.FIXED_WINDOW, limit, 1_000));
            HttpGate gate = solution.httpGate();
            requireResponse(gate, Optional.empty(), new Verdict(true, 0, 0, false), 200);
            requireResponse(gate, rule, new Verdict(true, 0, 0, true), 200, limit);
            requireResponse(gate, rule, new Verdict(true, left, 0, false), 200, limit, left);
            requireResponse(gate, rule, new Verdict(false, 0, Rejected.NEVER, false), 429, limit, 0);
            requireResponse(gate, rule, new Verdict(false, 0, wait, false), 429, limit, 0, seconds, seconds);
        });
    }

    private static void requireResponse(
            HttpGate gate, Optional<Rule> rule, Verdict verdict, int status, long... values) {
        List<String> names =
                List.of("X-RateLimit-Limit", "X-RateLimit-Remaining", "Retry-After", "X-RateLimit-Retry-After");
        Map<String, String> headers = new TreeMap<>();
        IntStream.range(0, values.length).forEach(i -> headers.put(names.get(i), Long.toString(values[i])));
        Require.matches(
                "http",
                "respond() did not return exactly the status and headers that HttpGate specifies for the verdict.",
                "respond() for " + Describe.verdict(verdict) + (rule.isEmpty() ? " without a rule" : ""),
                new Response(status, headers),
                gate.respond(rule, verdict));
    }

    @Test
    @Check(id = "X9", title = "Retry delays for random backoff ranges and attempts", schedules = 10)
    void retries(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.fixedStream("policy");
            long base = Draw.scaled(random, 1, Definition.MAX_WINDOW_MS);
            long cap = Draw.scaled(random, 1, Definition.MAX_WINDOW_MS);
            int attempt = Draw.oneOf(random, random.nextInt(8), 30 + random.nextInt(36), Draw.scaled(random, 0, 999));
            Jitter.requireUniform(solution, random, base, cap, attempt);
            int maxAttempts = Draw.scaled(random, 1, 100);
            RetryPolicy policy = solution.retryPolicy(base, cap, maxAttempts);
            for (int tried = maxAttempts - 1; tried <= maxAttempts + 1; tried++) {
                OptionalLong asked = Draw.oneOf(random, OptionalLong.empty(), OptionalLong.of(10));
                Require.matches(
                        "retry",
                        "nextDelayMs() must return a delay if attempt is below maxAttempts, and an empty result from"
                                + " then on. It did the opposite near that boundary.",
                        "With maxAttempts " + maxAttempts + ", nextDelayMs(" + tried + ", ...).isPresent()",
                        tried < maxAttempts,
                        policy.nextDelayMs(tried, asked, random).isPresent());
            }
        });
    }
}
