package ratelimiter;

import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import java.util.List;
import java.util.Optional;

/** Finds the rule for a request, and names the counter that counts the request. */
final class Rules implements RuleMatcher {
    @Override
    public Optional<Rule> match(List<Rule> rules, Request request) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the most specific rule that matches the request, or an empty Optional if none matches.
        // STUB: // The Javadoc of RuleMatcher.match defines both terms.
        // STUB: throw new UnsupportedOperationException("Rules.match");
        Rule best = null;
        for (Rule rule : rules) {
            if (fits(rule, request) && (best == null || specificity(rule) > specificity(best))) {
                best = rule;
            }
        }
        return Optional.ofNullable(best);
        // END SOLUTION
    }

    @Override
    public String counterKey(List<Rule> rules, Rule rule, Request request) {
        // BEGIN SOLUTION
        // STUB: // TODO Build a string from all fields of the rule and the request's values for the attributes that the
        // STUB: // rule names. Can two callers get the same string if a value contains your separator?
        // STUB: throw new UnsupportedOperationException("Rules.counterKey");
        StringBuilder key = new StringBuilder();
        append(key, rule.domain());
        key.append(rule.algorithm()).append(' ').append(rule.limit()).append(' ').append(rule.windowMs());
        for (Descriptor descriptor : rule.descriptors()) {
            append(key, descriptor.key());
            key.append(descriptor.value() == null ? '*' : '=');
            append(key, request.attributes().get(descriptor.key()));
        }
        return key.toString();
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private static void append(StringBuilder key, String text) {
        key.append(' ').append(text.length()).append(':').append(text);
    }

    private static boolean fits(Rule rule, Request request) {
        if (!rule.domain().equals(request.domain())) {
            return false;
        }
        for (Descriptor descriptor : rule.descriptors()) {
            String value = request.attributes().get(descriptor.key());
            if (value == null || descriptor.value() != null && !descriptor.value().equals(value)) {
                return false;
            }
        }
        return true;
    }

    /** Descriptors count more than any number of exact values. */
    private static long specificity(Rule rule) {
        long exact = rule.descriptors().stream().filter(descriptor -> descriptor.value() != null).count();
        return rule.descriptors().size() * 1_000_000L + exact;
    }
    // END SOLUTION
}
