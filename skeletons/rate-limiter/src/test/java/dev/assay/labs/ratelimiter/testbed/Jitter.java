package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.RetryPolicy;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.math.BigInteger;
import java.util.OptionalLong;

/** What the delays of a retry policy must satisfy. */
public final class Jitter {
    private Jitter() {}

    /** Draws many delays for one attempt below 1,000; they must be uniform over its span. Times are milliseconds. */
    public static void requireUniform(
            RateLimiterSolution solution, RandomStream random, long base, long cap, int attempt) {
        RetryPolicy policy = solution.retryPolicy(base, cap, 1_000);
        long span = BigInteger.valueOf(base)
                .shiftLeft(attempt)
                .min(BigInteger.valueOf(cap))
                .longValueExact();
        String what = "With baseMs " + base + " and capMs " + cap + ", nextDelayMs() for attempt " + attempt;
        int tries = attempt == 5 || span < 10 ? 2_000 : 400;
        double sum = 0;
        long least = Long.MAX_VALUE;
        long most = 0;
        for (int i = 0; i < tries; i++) {
            long asked = i % 2 == 0 ? 0 : Draw.oneOf(random, 1L, 30_000L, 604_800_000L);
            if (i % 10 == 0) {
                policy.nextDelayMs(random.nextInt(8), OptionalLong.of(5), random); // must not affect later calls
            }
            OptionalLong retryAfter = asked == 0 ? OptionalLong.empty() : OptionalLong.of(asked);
            OptionalLong result = policy.nextDelayMs(attempt, retryAfter, random);
            long delay = result.orElse(-1);
            Require.that(
                    "retry",
                    delay >= asked && delay <= asked + span,
                    "nextDelayMs() returned no delay, or one that was not the server's delay plus 0 to min(cap, base * 2^attempt).",
                    what + (asked == 0 ? "" : " and a server delay of " + asked + " ms") + " must be from " + asked
                            + " to " + (asked + span) + " ms, but was " + (result.isEmpty() ? "empty" : delay + " ms")
                            + ".");
            sum += delay - asked;
            least = Math.min(least, delay - asked);
            most = Math.max(most, delay - asked);
        }
        // Either tolerance is more than seven standard deviations of the mean.
        double mean = sum / tries / span;
        long slack = Conventions.areEnforced() ? 0 : 1; // including the two ends is a convention
        double tolerance = (tries == 2_000 && span >= 10 ? 0.06 : 0.12) + (double) slack / span;
        boolean reachesBothEnds = least <= span / 10 + slack && most >= span - span / 10 - slack;
        Require.that(
                "retry",
                Math.abs(mean - 0.5) <= tolerance && reachesBothEnds,
                "The random part of nextDelayMs() was not spread evenly from 0 to min(cap, base * 2^attempt), both ends included.",
                what + " must add a random delay that is spread evenly from 0 to " + span + " ms, both included. In "
                        + tries + " calls, it added " + least + " to " + most + " ms, and " + Math.round(sum / tries)
                        + " ms on average.");
    }
}
