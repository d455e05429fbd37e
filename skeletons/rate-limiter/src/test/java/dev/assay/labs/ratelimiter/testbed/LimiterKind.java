package dev.assay.labs.ratelimiter.testbed;

import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;

/** The algorithms behind {@link Limiter}. */
public enum LimiterKind {
    TOKEN_BUCKET,
    GCRA,
    FIXED_WINDOW,
    SLIDING_LOG,
    SLIDING_COUNTER;

    /** A log may keep an entry for each permit, so larger limits would only take time. */
    private static final long MAX_LOG_LIMIT = 300;

    /** A solution's limiter. Only the two buckets use {@code tokens}. */
    public Limiter of(RateLimiterSolution solution, long limit, long tokens, long windowMs) {
        return switch (this) {
            case TOKEN_BUCKET -> solution.tokenBucket(limit, tokens, windowMs);
            case GCRA -> solution.gcra(limit, tokens, windowMs);
            case FIXED_WINDOW -> solution.fixedWindow(limit, windowMs);
            case SLIDING_LOG -> solution.slidingLog(limit, windowMs);
            case SLIDING_COUNTER -> solution.slidingCounter(limit, windowMs);
        };
    }

    /** What such a limiter promises. */
    public Definition definition(long limit, long tokens, long windowMs) {
        return switch (this) {
            case TOKEN_BUCKET -> Definition.tokenBucket(limit, tokens, windowMs);
            case GCRA -> Definition.gcra(limit, tokens, windowMs);
            case FIXED_WINDOW -> Definition.fixedWindow(limit, windowMs);
            case SLIDING_LOG -> Definition.slidingLog(limit, windowMs);
            case SLIDING_COUNTER -> Definition.slidingCounter(limit, windowMs);
        };
    }

    /** Compares a limiter whose numbers are drawn from the contract's whole ranges. Its clock never steps back. */
    public void compareInWholeRange(RateLimiterSolution solution, Schedule schedule) {
        RandomStream random = schedule.stream("whole range");
        long limit = Draw.scaled(random, 1, this == SLIDING_LOG ? MAX_LOG_LIMIT : Definition.MAX_AMOUNT);
        long tokens = Draw.scaled(random, 1, Definition.MAX_AMOUNT);
        long window = Draw.scaled(random, 1, Definition.MAX_WINDOW_MS);
        definition(limit, tokens, window)
                .compareAtRandom(of(solution, limit, tokens, window), schedule.part("whole range"), 20, 0);
    }
}
