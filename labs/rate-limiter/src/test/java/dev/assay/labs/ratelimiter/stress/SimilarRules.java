package dev.assay.labs.ratelimiter.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.testbed.Describe;
import dev.assay.labs.ratelimiter.testbed.RunningCache;
import dev.assay.labs.ratelimiter.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LastQuery;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules and callers that differ so little that a cache, a hash or a careless encoding confuses them. */
@Part(id = Part.STRESS, title = "Stress")
final class SimilarRules {
    /** The first two have the same hash code. */
    private static final List<String> VALUES = List.of("Aa", "BB", "", "*");

    private static Rule rule(RandomStream random, int attributes) {
        int exactPermille = Draw.oneOf(random, 0, 500, 1_000);
        List<Descriptor> descriptors = IntStream.range(0, attributes)
                .filter(_ -> random.nextInt(attributes) > 0)
                .mapToObj(i -> new Descriptor("a" + i, random.chance(exactPermille) ? value(random, attributes) : null))
                .toList();
        return new Rule(
                Draw.oneOf(random, "api", "api", "api", "api2"),
                Draw.shuffled(random, descriptors),
                Draw.oneOf(random, Algorithm.values()),
                Draw.scaled(random, 1, 1_000),
                1_000);
    }

    private static String value(RandomStream random, int attributes) {
        return random.nextInt(attributes) > 0 ? "Aa" : Draw.from(random, VALUES);
    }

    private static Request request(RandomStream random, int attributes) {
        Map<String, String> values = new HashMap<>();
        IntStream.range(0, attributes)
                .filter(_ -> random.nextInt(4 * attributes) > 0)
                .forEach(i -> values.put("a" + i, value(random, attributes)));
        return new Request(Draw.oneOf(random, "api", "api", "api", "api2"), values, Draw.oneOf(random, 1, 2_000));
    }

    /** Changes the order or the length of a list, or a single field of one rule. */
    private static void edit(RandomStream random, List<Rule> rules, int attributes) {
        if (rules.isEmpty() || random.chance(200)) {
            rules.add(rule(random, attributes));
            return;
        }
        int index = random.nextInt(rules.size());
        Rule old = rules.get(index);
        int change = random.nextInt(8);
        List<Descriptor> sameHash = old.descriptors().stream()
                .map(one -> "Aa".equals(one.value()) ? new Descriptor(one.key(), "BB") : one)
                .toList();
        Rule edited = new Rule(
                old.domain(),
                change == 0 ? sameHash : old.descriptors(),
                change == 1 ? Draw.oneOf(random, Algorithm.values()) : old.algorithm(),
                old.limit() + (change == 2 || change == 4 ? 1 : 0),
                old.windowMs() + (change == 3 ? 1 : 0));
        switch (change) {
            case 4 -> rules.add(edited);
            case 5 -> Collections.reverse(rules);
            case 6 -> rules.remove(index);
            case 7 -> rules.removeIf(one -> one.domain().equals(old.domain()));
            default -> rules.set(index, edited);
        }
    }

    private static List<Rule> rules(RandomStream random, int attributes) {
        return new ArrayList<>(Stream.generate(() -> rule(random, attributes))
                .limit(Draw.oneOf(random, 2, 4, 8, 70))
                .toList());
    }

    @Test
    @Check(id = "X16", title = "Requests are matched again after small changes of the rules", schedules = 5)
    void matching(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("edits");
            int attributes = Draw.oneOf(random, 2, 3, 6, 18);
            List<Rule> rules = rules(random, attributes);
            RuleMatcher matcher = solution.rules();
            LastQuery last = new LastQuery();
            for (int step = 0; step < 30; step++) {
                Request request = request(random, attributes);
                last.ask(() -> RuleStress.requireMatch(rules, request, matcher.match(List.copyOf(rules), request)));
                Optional<Rule> before = RuleStress.best(rules, request);
                edit(random, rules, attributes);
                Situation.CHANGED_MATCH.reachedIf(!before.equals(RuleStress.best(rules, request)));
                last.repeat();
            }
        });
    }

    @Test
    @Check(id = "X17", title = "Counter keys of long values, escapes and imitated key formats")
    void counterKeys(RateLimiterSolution solution) {
        RuleMatcher matcher = solution.rules();
        Rule plain = perCaller("api", "user", "ip", 1, 11);
        String format =
                matcher.counterKey(List.of(plain), plain, new Request("api", Map.of("user", "qqq", "ip", "zzz"), 1));
        Require.that("key", format != null, "counterKey() returned null instead of a string.");
        Set<String> texts = new LinkedHashSet<>(
                List.of("", "\\", "\\\\", "%", "?", "_", "+", "1", "01", "é", "è", "e\u0301", "中", "文", "😀", "😁"));
        texts.addAll(Draw.confusables("ann", ""));
        // The solution's own separators and escape sequences are the most likely to collide.
        Matcher between = Pattern.compile("(?s)(?:qqq|zzz)(.*)(?:qqq|zzz)").matcher(format);
        String separator = between.find() ? between.group(1) : ":";
        Set<String> pieces = new LinkedHashSet<>();
        for (String one : List.of(separator, separator.replaceAll("[^\\w\\\\]", "\\\\$0"))) {
            pieces.addAll(List.of("", "\\", one, "\\" + one, one + "\\", one + one));
        }
        (format + ":|/")
                .chars()
                .filter(c -> !Character.isLetterOrDigit(c))
                .distinct()
                .limit(12)
                .forEach(c -> texts.addAll(
                        List.of("" + (char) c, "\\" + (char) c, "%%%02X".formatted(c), "%%%02x".formatted(c))));
        for (String middle : List.of("Aa", "BB")) {
            texts.addAll(List.of("x".repeat(1_100) + middle, "x".repeat(300) + middle + "x".repeat(300)));
        }
        Map<String, String> callers = new HashMap<>();
        for (String text : texts) {
            requireOwnKey(matcher, callers, plain, text, "c");
            requireOwnKey(matcher, callers, plain, "c", text);
        }
        for (String one : pieces) {
            for (String other : pieces) {
                requireOwnKey(matcher, callers, plain, one, other);
                requireOwnKey(matcher, callers, perCaller("api" + one, other + "user", "ip", 1, 11), "c", "c");
                requireOwnKey(matcher, callers, perCaller("api", "user" + one, "ip", 1, 11), other, "c");
            }
        }
        for (Rule rule : List.of(
                perCaller("api", "user", "ip", 11, 1),
                perCaller("api", "user", "ip", 1, 32),
                perCaller("api", "user", "ip", 2, 1),
                perCaller("api1", "user", "ip", 1, 1),
                perCaller("aqJ", "user", "ip", 1, 11),
                perCaller("api", "user", "jQ", 1, 11))) {
            requireOwnKey(matcher, callers, rule, "c", "c");
        }
        for (String value : List.of("null", "*", "")) {
            List<Descriptor> exact = List.of(new Descriptor("user", value), new Descriptor("ip", null));
            requireOwnKey(matcher, callers, plain, value, "c");
            requireOwnKey(matcher, callers, new Rule("api", exact, Algorithm.FIXED_WINDOW, 1, 11), value, "c");
        }
        // Another machine has seen other rules and callers, and must still use the same key.
        Rule last = perCaller("web", "user", "ip", 5, 1_000);
        Request request = new Request("web", Map.of("user", "u", "ip", "i"), 1);
        Rule equal = perCaller("web", "user", "ip", 5, 1_000);
        Require.matches(
                "key",
                "Two matchers returned different keys for equal rules and requests.",
                "counterKey() of a second matcher",
                matcher.counterKey(List.of(last), last, request),
                solution.rules().counterKey(List.of(equal), equal, request));
    }

    private static Rule perCaller(String domain, String first, String second, long limit, long windowMs) {
        return new Rule(
                domain,
                List.of(new Descriptor(first, null), new Descriptor(second, null)),
                Algorithm.FIXED_WINDOW,
                limit,
                windowMs);
    }

    private static void requireOwnKey(
            RuleMatcher matcher, Map<String, String> callers, Rule rule, String first, String second) {
        Request request = new Request(
                rule.domain(),
                Map.of(
                        rule.descriptors().getFirst().key(),
                        first,
                        rule.descriptors().getLast().key(),
                        second),
                1);
        String caller = "the values \"" + first + "\" and \"" + second + "\" under " + Describe.rule(rule);
        String other = callers.computeIfAbsent(matcher.counterKey(List.of(rule), rule, request), _ -> caller);
        Require.that(
                "key",
                other.equals(caller),
                "counterKey() returned the same key for two different callers or rules. Values can be long, and can contain separators, escapes and any other character.",
                "counterKey() returned the same key for (1) " + other + " and (2) " + caller + ".");
    }

    @Test
    @Check(id = "X18", title = "The rule cache sees small changes, a bad start and long outages", schedules = 3)
    void cache(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("edits");
            long refresh = Draw.oneOf(random, 500L, 30_000L, 3_600_000L);
            List<Rule> rules = rules(random, 2);
            List<Request> requests =
                    Stream.generate(() -> request(random, 2)).limit(4).toList();
            RunningCache cache = new RunningCache(solution, solution.rules(), schedule, List.of(), refresh);
            World world = cache.world();
            List<Rule> inForce = List.of();
            for (int step = 0; step < 16; step++) {
                if (random.chance(800)) {
                    edit(random, rules, 2);
                }
                List<Rule> offered = new ArrayList<>(rules);
                boolean isValid = random.chance(700);
                if (!isValid) {
                    offered.add(Draw.scaled(random, 0, offered.size()), RuleStress.invalid(random));
                }
                int failures = random.chance(200) ? Draw.oneOf(random, 1, 4, 12, 110) : 0;
                if (failures > 0) {
                    int loads = world.calls().size();
                    cache.source().isDown(world.nowMillis(), world.nowMillis() + failures * refresh);
                    world.runFor(failures * refresh);
                    Situation.LONG_RULE_OUTAGE.reachedIf(world.calls().size() - loads > 70);
                    requireInForce(cache, inForce, requests);
                }
                cache.source().change(offered);
                world.runFor(refresh * Draw.oneOf(random, 1, 1, 1, 6) + 120);
                Situation.BAD_FIRST_LOAD.reachedIf(step == 0 && (failures > 0 || !isValid));
                inForce = isValid ? offered : inForce;
                cache.awaitLateRefresh(inForce);
                requireInForce(cache, inForce, requests);
            }
            cache.requireFewLoads();
        });
    }

    private static void requireInForce(RunningCache cache, List<Rule> rules, List<Request> requests) {
        Require.matches(
                "rules",
                "current() did not return the last valid list that the source had offered for a whole refresh interval.",
                "current()",
                rules,
                cache.current());
        for (Request request :
                Stream.concat(requests.stream(), Stream.of(requests.getFirst())).toList()) {
            RuleStress.requireMatch(rules, request, cache.match(request));
        }
    }
}
