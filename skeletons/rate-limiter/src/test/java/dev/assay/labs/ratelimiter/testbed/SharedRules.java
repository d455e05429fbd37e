package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;

/**
 * The rules for machines that share limits. A check takes effect at some moment between its call and its return. So
 * only what surely happened inside a window counts against the limit, and everything that may have come before a
 * rejection justifies it.
 */
public final class SharedRules {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private SharedRules() {}

    /** Requires that a check has ended with a verdict. */
    public static void requireAnswered(Asked asked) {
        if (!asked.check().isAnswered()) {
            throw Violation.of(
                    "answer",
                    "check() must always return a verdict, but it threw an exception or did not return.",
                    "check() must always return a verdict, but it "
                            + (asked.check().failure() == null
                                    ? "did not return"
                                    : "threw "
                                            + asked.check().failure().getClass().getSimpleName())
                            + ".");
        }
        if (asked.check().result() == null) {
            throw Violation.of("API", "check() returned null instead of a verdict.");
        }
    }

    /** Never more than the limit, and no rejection that is not justified. */
    public static void requireLimit(Rule rule, List<Asked> all) {
        requireLimit(rule, all, 0);
    }

    /** The same where a call that timed out can still reach the store up to so many milliseconds later. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public static void requireLimit(Rule rule, List<Asked> all, long lateMillis) {
        long length = rule.windowMs();
        boolean isFixed = rule.algorithm() == Algorithm.FIXED_WINDOW;
        for (Asked one : all) {
            if (one.passed()) {
                // All that surely passed in the window that begins with this one.
                long from = isFixed ? one.began() / length * length : one.began();
                long sum = 0;
                for (Asked other : all) {
                    if (other.caller().equals(one.caller())
                            && other.passed()
                            && other.began() >= from
                            && other.ended() < from + length) {
                        sum += other.cost();
                    }
                }
                Require.about(one.caller())
                        .that(
                                "limit",
                                sum <= rule.limit(),
                                "check() allowed one caller more permits in one window than the limit.",
                                "The rule that matches this request (" + rule.algorithm() + ") has a limit of "
                                        + rule.limit()
                                        + " in "
                                        + length + " ms, but check() allowed " + sum + " for the user \"" + one.caller()
                                        + "\" in the window from " + from + " ms.");
            }
            if (one.rejected()) {
                long most = 0;
                // The count only grows when another check begins, so no other moment needs a look.
                for (Asked beginning : all) {
                    long at = Math.clamp(beginning.began(), one.began(), one.ended());
                    long from = isFixed ? at / length * length : at - length + 1;
                    long sum = 0;
                    for (Asked other : all) {
                        if (other != one
                                && other.caller().equals(one.caller())
                                && other.mayCount()
                                && other.began() <= at
                                && other.ended() + (other.passed() ? 0 : lateMillis) >= from) {
                            sum += other.cost();
                        }
                    }
                    most = Math.max(most, sum);
                }
                Require.that(
                        "justified",
                        most + one.cost() > rule.limit(),
                        "check() rejected a request although its permits were still available.",
                        "Under a " + rule.algorithm() + " rule, check() rejected a request of the user \""
                                + one.caller() + "\" with cost " + one.cost() + " at " + one.began()
                                + " ms. It had to pass, because at most " + most + " of " + rule.limit()
                                + " permits were taken.");
            }
        }
    }

    /** Requires that a rejection under a fixed window points to the end of that window. */
    public static void requireHonest(Rule rule, Asked asked) {
        if (asked.rejected() && asked.cost() <= rule.limit()) {
            long retry = asked.check().result().retryAfterMs();
            boolean fits = false;
            for (long at = asked.began(); at <= asked.ended(); at++) {
                long untilEnd = (at / rule.windowMs() + 1) * rule.windowMs() - at;
                fits |= !Conventions.exceeds(Math.abs(retry - untilEnd), 0, 1);
            }
            Require.that(
                    "retry-after",
                    fits,
                    "check() rejected a request, but retryAfterMs was not the time until the end of the window on the store's clock.",
                    "check() rejected a request " + asked.began() % rule.windowMs() + " ms into a window of "
                            + rule.windowMs()
                            + " ms on the store's clock. retryAfterMs must be the time until that window ends, but was "
                            + retry + " ms.");
        }
    }

    /** Requires a degraded pass if and only if the store timed out; for answers within 20 ms, and without pauses. */
    public static void requireFailsOpen(Asked asked) {
        Verdict verdict = asked.check().result();
        long took = asked.check().endedNanos() - asked.check().beganNanos();
        Require.that(
                "slow",
                !Conventions.exceeds(took, 60 * NANOS_PER_MILLI, 90 * NANOS_PER_MILLI),
                "check() took longer than one timeout of the store.",
                "check() must return after at most one timeout of the store (50 ms), but it took "
                        + took / NANOS_PER_MILLI + " ms.");
        // An answer takes at most 20 ms; a check of 50 ms had none.
        boolean hadNoAnswer = took >= 50 * NANOS_PER_MILLI;
        Require.that(
                "degraded",
                !hadNoAnswer || verdict.allowed(),
                "The store did not answer, and check() rejected the request. It must let the request pass.");
        Require.that(
                "degraded",
                verdict.degraded() == hadNoAnswer,
                hadNoAnswer
                        ? "The store did not answer, so check() must return a degraded verdict, but degraded was false."
                        : "check() returned a degraded verdict, although this request had no call to the store that timed out.");
        if (hadNoAnswer && Conventions.areEnforced()) {
            Require.matches(
                    "degraded",
                    "When the store did not answer, check() did not return a degraded verdict that allows the"
                            + " request, with 0 for remaining and retryAfterMs.",
                    "The verdict of check() when the store did not answer",
                    new Verdict(true, 0, 0, true),
                    verdict);
        }
    }

    /** Requires that so many checks have made at most as many calls. */
    public static void requireOneRoundTrip(World world, int checks) {
        Require.that(
                "calls",
                world.calls().size() <= checks,
                "check() made more than one round trip to the store.",
                "check() may make one round trip to the store, but it made "
                        + world.calls().size() + " for " + checks + (checks == 1 ? " request." : " requests."));
    }

    /** Like {@link #requireNothingLeft(Fleet)}, but a graded run gives the keys this much longer to expire. */
    public static void requireNothingLeft(Fleet fleet, long toleratedMillis) {
        if (fleet.store().size() > 0 && !Conventions.areEnforced()) {
            fleet.world().runFor(toleratedMillis);
        }
        requireNothingLeft(fleet);
    }

    /** Requires an empty store; call it two windows after the last request. */
    public static void requireNothingLeft(Fleet fleet) {
        Require.that(
                "left",
                fleet.store().size() == 0,
                "Two windows after the last check(), the store must be empty, but it still had keys.",
                "Two windows after the last check(), the store must be empty, but the number of its keys was "
                        + fleet.store().size() + ".");
    }

    /**
     * One request after another, and no time on the way: then what machines say together is what the algorithm says, to
     * the millisecond.
     */
    public static void compareOneByOne(
            RateLimiterSolution solution, RuleMatcher matcher, Schedule schedule, Algorithm algorithm) {
        compareOneByOne(solution, matcher, schedule, algorithm, false);
    }

    /** The same, optionally with only such times and windows as fit an int. */
    public static void compareOneByOne(
            RateLimiterSolution solution,
            RuleMatcher matcher,
            Schedule schedule,
            Algorithm algorithm,
            boolean hasSmallTimes) {
        RandomStream random = schedule.stream("one by one");
        long limit = 1L + random.nextInt(6);
        long millis = Draw.oneOf(random, 50L, 1_000L, 60_000L, hasSmallTimes ? 7_200_000L : Definition.MAX_WINDOW_MS);
        boolean isFixed = algorithm == Algorithm.FIXED_WINDOW;
        Rule rule = new Rule("api", List.of(new Descriptor("user", null)), algorithm, limit, millis);
        Definition book =
                (isFixed ? Definition.fixedWindow(limit, millis) : Definition.slidingLog(limit, millis)).shared();
        if (hasSmallTimes && !Conventions.areEnforced()) {
            book.withSlack(); // D10 charges for inexact verdicts
        }
        World world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName()));
        Fleet fleet = new Fleet(solution, matcher, world, 2);
        Limiter together = (now, permits) -> {
            world.runFor(now - world.nowMillis());
            Asked asked = new Asked(
                    "u",
                    permits,
                    fleet.check(
                            random.nextInt(2), List.of(rule), rule, new Request("api", Map.of("user", "u"), permits)));
            world.runFor(0);
            requireAnswered(asked);
            Verdict verdict = asked.check().result();
            if (verdict.allowed()) {
                Require.that(
                        "verdict",
                        verdict.retryAfterMs() == 0 || !Conventions.areEnforced(),
                        "When check() allows a request, retryAfterMs must be 0, but it was not.",
                        "When check() allows a request, retryAfterMs must be 0, but it returned "
                                + Describe.verdict(verdict) + ".");
            } else {
                Require.that(
                        "verdict",
                        verdict.remaining() == 0 || !Conventions.areEnforced(),
                        "When check() rejects a request, remaining must be 0, but it was not.",
                        "When check() rejects a request, remaining must be 0, but it returned "
                                + Describe.verdict(verdict) + ".");
            }
            return verdict.allowed() ? new Allowed(verdict.remaining()) : new Rejected(verdict.retryAfterMs());
        };
        Traffic traffic = new Traffic(schedule, millis, limit + 2, 0);
        long begin = random.chance(500) || hasSmallTimes ? 0 : Definition.TODAY_MS / millis * millis;
        for (int i = 0; i < 40; i++) {
            book.compare(together, begin + traffic.nextTime(), traffic.nextPermits());
        }
    }
}
