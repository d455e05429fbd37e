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
        // TODO Return the most specific rule that matches the request, or an empty Optional if none matches.
        // The Javadoc of RuleMatcher.match defines both terms.
        throw new UnsupportedOperationException("Rules.match");
    }

    @Override
    public String counterKey(List<Rule> rules, Rule rule, Request request) {
        // TODO Build a string from all fields of the rule and the request's values for the attributes that the
        // rule names. Can two callers get the same string if a value contains your separator?
        throw new UnsupportedOperationException("Rules.counterKey");
    }
}
