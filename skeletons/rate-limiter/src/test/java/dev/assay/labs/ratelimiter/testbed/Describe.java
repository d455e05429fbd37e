package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Values;
import dev.assay.labs.ratelimiter.Decision;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Formats the contract's values for failure messages. Strings are quoted, so that null and "null" look different. */
public final class Describe {
    private Describe() {}

    /** A string as {@link Values#text} prints it, with the NUL character made visible. */
    public static String text(String text) {
        return Values.text(text).replace("\0", "\\0");
    }

    /** A rule, such as {@code Rule["api", [user=null, plan="free"], FIXED_WINDOW, 5 per 1000 ms]}. */
    public static String rule(Rule rule) {
        StringJoiner descriptors = new StringJoiner(", ", "[", "]");
        rule.descriptors().forEach(one -> descriptors.add(one.key() + "=" + text(one.value())));
        return "Rule[" + text(rule.domain()) + ", " + descriptors + ", " + rule.algorithm() + ", " + rule.limit()
                + " per " + rule.windowMs() + " ms]";
    }

    /** A list of rules. */
    public static String rules(List<Rule> rules) {
        return rules.stream().map(Describe::rule).toList().toString();
    }

    /** The result of {@code match}: a rule, or {@code empty}. */
    public static String match(Optional<Rule> match) {
        return match.map(Describe::rule).orElse("empty");
    }

    /** A request, such as {@code Request["api", {user="ann"}, cost 1]}. */
    public static String request(Request request) {
        StringJoiner attributes = new StringJoiner(", ", "{", "}");
        request.attributes().forEach((key, value) -> attributes.add(key + "=" + text(value)));
        return "Request[" + text(request.domain()) + ", " + attributes + ", cost " + request.cost() + "]";
    }

    /** A decision, which may be null, with {@link Rejected#NEVER} by name. */
    public static String decision(Decision decision) {
        return withNever(String.valueOf(decision));
    }

    /** A verdict, which may be null, with {@link Rejected#NEVER} by name. */
    public static String verdict(Verdict verdict) {
        return withNever(String.valueOf(verdict));
    }

    private static String withNever(String text) {
        return text.replace("retryAfterMs=" + Rejected.NEVER, "retryAfterMs=Rejected.NEVER");
    }
}
