package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Unwritten;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replaces an unwritten {@code counterKey}. It numbers counters in a table, which real machines could not share. */
final class NumberedCounters implements RuleMatcher {
    private record Counter(Rule rule, List<String> values) {}

    private final Map<Counter, String> names = new HashMap<>();
    private final RuleMatcher matcher;

    private NumberedCounters(RuleMatcher matcher) {
        this.matcher = matcher;
    }

    /** The given matcher, unless its {@code counterKey} is unwritten. */
    static RuleMatcher unlessWritten(RuleMatcher matcher) {
        Rule rule = new Rule("probe", List.of(), Algorithm.FIXED_WINDOW, 1, 1);
        return Unwritten.stops(() -> matcher.counterKey(List.of(rule), rule, new Request("probe", Map.of(), 1)))
                ? new NumberedCounters(matcher)
                : matcher;
    }

    @Override
    public Optional<Rule> match(List<Rule> rules, Request request) {
        return matcher.match(rules, request);
    }

    @Override
    public String counterKey(List<Rule> rules, Rule rule, Request request) {
        List<String> values = rule.descriptors().stream()
                .map(descriptor -> request.attributes().get(descriptor.key()))
                .toList();
        return names.computeIfAbsent(new Counter(rule, values), _ -> "counter(" + names.size() + ")");
    }
}
