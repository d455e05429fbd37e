package dev.assay.labs.ratelimiter.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.RetryPolicy;
import dev.assay.labs.ratelimiter.testbed.Jitter;
import dev.assay.simulator.RandomStream;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A polite client. */
@Part(id = "F", title = "The client")
final class Client {
    @Test
    @Check(
            id = "F1",
            title = "Full jitter over a range that doubles, added to the delay that the server asked for",
            points = 4,
            hint = "2^attempt overflows for realistic attempt numbers. Draw a new jitter each time, starting from 0.")
    @AlsoRuns(stress = "RuleStress#retries", schedules = 8)
    void fullJitter(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("client");
            for (int attempt : new int[] {0, 1, 2, 3, 5, 6, 7, 31, 32, 57, 63, 64, 999}) {
                Jitter.requireUniform(solution, random, 100, 10_000, attempt);
            }
            for (int attempt : new int[] {0, 3, 30, 36, 37, 38, 39, 40, 63}) {
                Jitter.requireUniform(solution, random, 43_200_000, 2_678_400_000L, attempt);
            }
            Jitter.requireUniform(solution, random, 10_000, 100, 0);
            Jitter.requireUniform(solution, random, 1, 1, 0);
            RetryPolicy five = solution.retryPolicy(1, 1, 5);
            Require.that(
                    "retry",
                    five.nextDelayMs(4, OptionalLong.empty(), random).isPresent(),
                    "A policy with maxAttempts 5 gave no delay for attempt 4.");
            Require.that(
                    "retry",
                    five.nextDelayMs(5, OptionalLong.empty(), random).isEmpty(),
                    "A policy with maxAttempts 5 gave a delay for attempt 5.");
            Require.that(
                    "retry",
                    five.nextDelayMs(6, OptionalLong.of(10), random).isEmpty(),
                    "A policy with maxAttempts 5 gave a delay for attempt 6.");
        });
    }
}
