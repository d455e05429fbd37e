package dev.assay.labs.ratelimiter.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Response;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.labs.ratelimiter.testbed.Describe;
import dev.assay.simulator.FixedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Verdicts in HTTP. */
@Part(id = "C", title = "HTTP responses")
final class Http {
    private static final Optional<Rule> RULE =
            Optional.of(new Rule("api", List.of(), Algorithm.SLIDING_LOG, 17, 60_000));

    private static void says(
            RateLimiterSolution solution, String what, Optional<Rule> rule, Verdict verdict, Response expected) {
        Response response = solution.httpGate().respond(rule, verdict);
        Require.that("http", response != null, FixedText.of("respond() returned null for ", what, "."));
        String status = FixedText.of("The status that respond() returned for ", what);
        Require.matches(
                "http",
                FixedText.of("respond() did not return the status that HttpGate specifies for ", what, "."),
                status + ", " + Describe.verdict(verdict) + ",",
                expected.status(),
                response.status());
        // C3, which is among the cheapest tests, charges for extra headers and for the X- headers of a rejection.
        expected.headers().forEach((name, value) -> Require.matches(
                "http",
                FixedText.of("For ", what, ", respond() left out the header ", name, " or gave it the wrong value."),
                "For " + Describe.verdict(verdict) + ", the header " + name,
                value,
                response.headers().get(name)));
    }

    @Test
    @Check(
            id = "C1",
            title = "Status and headers of each kind of verdict",
            points = 4,
            keeps = "each kind of verdict on its own")
    void kinds(RateLimiterSolution solution) {
        says(
                solution,
                "a request without a rule",
                Optional.empty(),
                new Verdict(true, 0, 0, false),
                new Response(200, Map.of()));
        says(solution, "an allowed request", RULE, new Verdict(true, 4, 0, false),
                new Response(200, Map.of("x-ratelimit-limit", "17", "X-RateLimit-Remaining", "4")));
        says(solution, "an allowed request with no permits left", RULE, new Verdict(true, 0, 0, false),
                new Response(200, Map.of("X-RateLimit-Limit", "17", "X-RateLimit-Remaining", "0")));
        says(solution, "a degraded verdict", RULE, new Verdict(true, 0, 0, true),
                new Response(200, Map.of("X-RateLimit-Limit", "17")));
        says(solution, "a rejection with Rejected.NEVER", RULE, new Verdict(false, 0, Rejected.NEVER, false),
                new Response(429, Map.of()));
    }

    @Test
    @Check(
            id = "C2",
            title = "Retry times are in whole seconds, and never too short",
            points = 1,
            keeps = "waits on both sides of a whole second")
    void waits(RateLimiterSolution solution) {
        long[] millis = {1, 499, 500, 999, 1_000, 1_001, 1_999, 2_000, 59_999, 60_001, 86_400_000, 2_678_400_000L};
        for (long wait : millis) {
            String seconds = Long.toString(wait / 1_000 + (wait % 1_000 > 0 ? 1 : 0));
            says(
                    solution,
                    "a rejected request with a wait",
                    RULE,
                    new Verdict(false, 0, wait, false),
                    new Response(429, Map.of("Retry-After", seconds)));
        }
    }

    @Test
    @Check(
            id = "C3",
            title = "Responses to random verdicts",
            points = 1,
            schedules = 0,
            keeps = "the only test with random limits and waits")
    @AlsoRuns(stress = "RuleStress#http", schedules = 40, submitted = "httpGate")
    void randomVerdicts() {}
}
