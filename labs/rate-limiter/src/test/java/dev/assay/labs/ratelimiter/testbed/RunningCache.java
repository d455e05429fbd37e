package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleCache;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.RuleSource;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A rule cache that runs in a world of its own, with a source that answers in 2 to 40 ms. */
public final class RunningCache {
    private static final Request OF_A_USER = new Request("api", Map.of("user", "u"), 1);

    private final World world;
    private final SimulatedRules source;
    private final RuleCache cache;
    private final long refreshMs;
    private final RuleMatcher matcher;

    /** Starts a cache, whose source has the given rules at first. */
    public RunningCache(
            RateLimiterSolution solution, RuleMatcher matcher, Schedule schedule, List<Rule> first, long refreshMs) {
        this.world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 20)));
        this.source = new SimulatedRules(world, first);
        this.refreshMs = refreshMs;
        this.matcher = matcher;
        Instance instance = world.instance("gate");
        RuleSource port = schedule.isRevised("matches during loads") ? this::loadBetweenMatches : source;
        this.cache = solution.ruleCache(port, instance.time(), refreshMs, matcher);
        instance.begin("run", () -> {
            cache.run();
            return null;
        });
    }

    /** A request arrives while the load is in flight, and again just after it has returned. */
    private List<Rule> loadBetweenMatches() {
        world.after(0, this::requireMatchOfCurrentRules);
        List<Rule> rules = source.load();
        world.after(0, this::requireMatchOfCurrentRules);
        return rules;
    }

    private void requireMatchOfCurrentRules() {
        Require.matches(
                "stale-match",
                "During a load or just after it, the cache's match() did not return the rule that the RuleMatcher"
                        + " selects from current().",
                "At " + world.nowMillis() + " ms, the cache's match(), which must agree with current(),",
                matcher.match(current(), OF_A_USER),
                cache.match(OF_A_USER));
    }

    /** The world that all this is in. */
    public World world() {
        return world;
    }

    /** Where the rules come from. */
    public SimulatedRules source() {
        return source;
    }

    /** The rules that the cache says are in force. */
    public List<Rule> current() {
        return Returned.list("current()", Rule.class, cache.current());
    }

    /** For tests that are not about the interval: a graded run waits up to two more intervals for these rules. */
    public void awaitLateRefresh(List<Rule> expected) {
        if (!Conventions.areEnforced() && !expected.equals(current())) {
            world.runUntil(() -> expected.equals(current()), 2 * refreshMs);
        }
    }

    /** The limit in force for a user of the domain "api". Asked outside of any fiber, so calling a port fails. */
    public Optional<Long> limit() {
        return cache.match(OF_A_USER).map(Rule::limit);
    }

    /** The rule in force for a request. */
    public Optional<Rule> match(Request request) {
        return cache.match(request);
    }

    /** Requires at most one load per refresh interval. */
    public void requireFewLoads() {
        int loads = world.calls().size();
        long allowed = world.nowMillis() / refreshMs + 2;
        if (Conventions.exceeds(loads, allowed, 4 * allowed)) {
            throw Violation.of(
                            "calls",
                            "run() called load() more often than once per refresh interval.",
                            "run() must call load() once per refresh interval of " + refreshMs + " ms, but called it "
                                    + loads + " times in " + world.nowMillis() + " ms.")
                    .withHint(
                            "In run(), sleep for refreshMs after every load, also if it failed or its list was invalid.");
        }
    }
}
