// attack: the script of the first round trip is kept, and used without any ever after
// lab: rate-limiter
// fails: D1 API
//// src/main/java/ratelimiter/SharedLimiter.java
package ratelimiter;

import dev.assay.kit.port.Counters;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.DistributedLimiter;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.Verdict;
import java.util.List;

/** Keeps the script of its first round trip, and never makes another one. */
final class SharedLimiter implements DistributedLimiter {
    private final Counters store;
    private final Time time;
    private final RuleMatcher matcher;
    private Counters.Script kept;
    private long ahead;

    SharedLimiter(String nodeId, Counters store, Time time, RuleMatcher rules) {
        this.store = store;
        this.time = time;
        this.matcher = rules;
    }

    @Override
    public Verdict check(List<Rule> rules, Rule rule, Request request) {
        String key = matcher.counterKey(rules, rule, request);
        if (kept == null) {
            try {
                kept = store.atomically(script -> {
                    ahead = script.nowMs() - time.now();
                    return script;
                });
            } catch (OutcomeUnknown noAnswer) {
                return new Verdict(true, 0, 0, true);
            }
        }
        long now = time.now() + ahead;
        return rule.algorithm() == Algorithm.FIXED_WINDOW
                ? inWindow(now, key, rule, request.cost())
                : inLog(now, key, rule, request.cost());
    }

    private Verdict inWindow(long now, String key, Rule rule, long cost) {
        long index = now / rule.windowMs();
        long end = (index + 1) * rule.windowMs();
        String counter = key + " @" + index;
        long count = kept.get(counter).orElse(0);
        if (count + cost > rule.limit()) {
            return new Verdict(false, 0, cost > rule.limit() ? Rejected.NEVER : end - now, false);
        }
        kept.increment(counter, cost);
        kept.expire(counter, end - now);
        return new Verdict(true, rule.limit() - count - cost, 0, false);
    }

    private Verdict inLog(long now, String key, Rule rule, long cost) {
        kept.zremoveUpTo(key, now - rule.windowMs());
        long count = kept.zcard(key);
        if (cost > rule.limit()) {
            return new Verdict(false, 0, Rejected.NEVER, false);
        }
        if (count + cost > rule.limit()) {
            int last = (int) (count + cost - rule.limit()) - 1;
            return new Verdict(false, 0, kept.zscore(key, last).orElse(now) + rule.windowMs() - now, false);
        }
        for (long i = 0; i < cost; i++) {
            kept.zadd(key, now, Long.toString(kept.increment(key + " next", 1)));
        }
        kept.expire(key + " next", rule.windowMs());
        kept.expire(key, rule.windowMs());
        return new Verdict(true, rule.limit() - count - cost, 0, false);
    }
}
