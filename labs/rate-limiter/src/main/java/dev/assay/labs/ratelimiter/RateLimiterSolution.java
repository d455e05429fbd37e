package dev.assay.labs.ratelimiter;

import dev.assay.kit.Entry;
import dev.assay.kit.SameProcess;
import dev.assay.kit.port.Counters;
import dev.assay.kit.port.Time;
import java.util.function.Supplier;

/** Creates a solution's objects for the tests. Every method returns a new one. Ranges are as in {@link Limiter}. */
@Entry("ratelimiter.Solution")
public interface RateLimiterSolution {
    /**
     * A token bucket. It starts full, and its level rises continuously as {@code min(capacity, level + refillTokens *
     * elapsed / refillPeriod)}. A request is allowed if the level is at least its permits. In other words, at most
     * {@code capacity + refillTokens * (t - s) / refillPeriod} permits pass in any interval [s, t].
     */
    @SameProcess
    Limiter tokenBucket(long capacity, long refillTokens, long refillPeriodMs);

    /** A leaking bucket, see {@link LeakingBucket}. */
    @SameProcess
    LeakingBucket leakingBucket(int queueCapacity, long drainEveryMs);

    /**
     * Fixed windows [i*W, (i+1)*W). A request is allowed if its permits plus those already admitted in the window are
     * at most the limit.
     */
    @SameProcess
    Limiter fixedWindow(long limit, long windowMs);

    /**
     * A sliding log. A request is allowed if its permits plus those admitted in (t - W, t] are at most the limit. The
     * log keeps at most {@code limit} entries.
     */
    @SameProcess
    Limiter slidingLog(long limit, long windowMs);

    /**
     * A sliding counter. Let cur and prev be the permits admitted in the current fixed window and in the one before it,
     * and e the time since the current window began. A request is allowed if {@code cur*W + prev*(W - e) + (permits -
     * 1)*W < limit*W} and {@code permits <= limit}.
     */
    @SameProcess
    Limiter slidingCounter(long limit, long windowMs);

    /**
     * The generic cell rate algorithm. It makes the same decisions as {@link #tokenBucket} with these numbers, and
     * keeps no more than two numbers besides its parameters.
     */
    @SameProcess
    Limiter gcra(long burst, long tokens, long periodMs);

    /**
     * A limiter for each key, see {@link KeyedLimiter}.
     *
     * @param idleMs the idle time after which a key is forgotten; it has the same range as a window
     */
    @SameProcess
    KeyedLimiter keyed(Supplier<Limiter> factory, long idleMs);

    /** Matches requests to rules. */
    RuleMatcher rules();

    /**
     * A cache of the rules.
     *
     * @param rules finds a request's rule; may not be your implementation
     */
    RuleCache ruleCache(RuleSource source, Time time, long refreshMs, RuleMatcher rules);

    /** Translates verdicts into HTTP responses. */
    HttpGate httpGate();

    /**
     * One of several machines that share a store. It is created again, with the same name, when the machine restarts.
     *
     * @param nodeId the machine's unique name
     * @param time the machine's own clock, which may be off
     * @param rules names the counters; may not be your implementation
     */
    DistributedLimiter distributed(String nodeId, Counters store, Time time, RuleMatcher rules);

    /**
     * A limiter at the edge of one region.
     *
     * @param regions how many regions there are; their ids are the ids of the nodes
     */
    EdgeLimiter edge(int regions, long limit, long windowMs, long syncEveryMs);

    /**
     * A client's retry policy.
     *
     * @param baseMs the first backoff range, 1 ms to 31 days
     * @param capMs the longest backoff range, 1 ms to 31 days; it may be less than {@code baseMs}
     * @param maxAttempts the number of attempts after which it gives up
     */
    @SameProcess
    RetryPolicy retryPolicy(long baseMs, long capMs, int maxAttempts);
}
