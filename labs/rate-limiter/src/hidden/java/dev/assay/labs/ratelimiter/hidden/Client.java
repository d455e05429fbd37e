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
@Part(id = "F", title = "Retries with backoff")
final class Client {
    @Test
    @Check(
            id = "F1",
            title = "Full jitter over a range that doubles, added to the delay that the server asked for",
            points = 2,
            keeps = "ordinary attempts, so that an overflow costs only F2")
    void fullJitter(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.fixedStream("client");
            for (int attempt : new int[] {0, 1, 2, 3, 5, 6, 7, 12}) {
                Jitter.requireUniform(solution, random, 100, 10_000, attempt);
            }
            Jitter.requireUniform(solution, random, 10_000, 100, 0);
            Jitter.requireUniform(solution, random, 1, 1, 0);
            RetryPolicy five = solution.retryPolicy(1, 1, 5);
            Require.that(
                    "retry",
                    five.nextDelayMs(4, OptionalLong.empty(), random).isPresent(),
                    "With maxAttempts 5, nextDelayMs() for attempt 4 must return a delay, but was empty.");
            Require.that(
                    "retry",
                    five.nextDelayMs(5, OptionalLong.empty(), random).isEmpty(),
                    "With maxAttempts 5, nextDelayMs() for attempt 5 must be empty, but returned a delay.");
            Require.that(
                    "retry",
                    five.nextDelayMs(6, OptionalLong.of(10), random).isEmpty(),
                    "With maxAttempts 5, nextDelayMs() for attempt 6 must be empty, but returned a delay.");
        });
    }

    @Test
    @Check(id = "F2", title = "Delays for the whole range of attempts and settings", points = 2)
    @AlsoRuns(stress = "RuleStress#retries", schedules = 20)
    void wholeRange(RateLimiterSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.fixedStream("client");
            for (int attempt : new int[] {31, 32, 57, 63, 64, 999}) {
                Jitter.requireUniform(solution, random, 100, 10_000, attempt);
            }
            for (int attempt : new int[] {0, 3, 30, 36, 37, 38, 39, 40, 63}) {
                Jitter.requireUniform(solution, random, 43_200_000, 2_678_400_000L, attempt);
            }
        });
    }
}
