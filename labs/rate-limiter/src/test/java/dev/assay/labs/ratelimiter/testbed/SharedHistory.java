package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.Counters;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SimulatedCounters;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks of several callers, one at a time and each with a known fault, so that every verdict is known exactly. */
public final class SharedHistory {
    private final World world;
    private final Fleet fleet;
    private final Map<Caller, Definition> definitions = new HashMap<>();
    private final Set<Caller> withLostReplies = new HashSet<>();
    private Fault nextFault = Faults.NONE;
    private boolean rerunsScript;
    private int timeoutsInARow;
    private boolean makesSeveralRoundTrips;

    /** A user under a rule whose only descriptor is "user". */
    public record Caller(Rule rule, String user) {}

    /** Starts the machines 0 and 1, whose clocks are ahead and behind by this many milliseconds. */
    public SharedHistory(RateLimiterSolution solution, Schedule schedule, long skewMillis) {
        world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withFaults(_ -> {
                    Fault fault = nextFault;
                    nextFault = Faults.NONE;
                    return fault;
                }));
        Counters discarded = new SimulatedCounters(world);
        fleet = new Fleet(
                solution,
                solution.rules(),
                world,
                2,
                machine -> machine == 0 ? skewMillis : -skewMillis,
                store -> new RerunCounters(world, store, discarded, () -> rerunsScript));
    }

    /** Returns the machines, with their store and their world. */
    public Fleet fleet() {
        return fleet;
    }

    /**
     * Runs one check to its end, and compares its verdict with the rule's algorithm.
     *
     * @param fault none, a pause, a lost request or reply, or a crash
     * @param reruns whether the check's script runs twice
     */
    public void check(int machine, List<Rule> rules, Caller caller, long cost, Fault fault, boolean reruns) {
        Rule rule = caller.rule();
        boolean isFixed = rule.algorithm() == Algorithm.FIXED_WINDOW;
        Definition definition = definitions.computeIfAbsent(
                caller,
                _ -> (isFixed ? LimiterKind.FIXED_WINDOW : LimiterKind.SLIDING_LOG)
                        .definition(rule.limit(), 1, rule.windowMs())
                        .shared()
                        .withSlack());
        // With several round trips, it is unknown whether a call whose reply is lost was the one that counts.
        boolean losesReply = fault instanceof Fault.LostReply || fault instanceof Fault.CrashAfter;
        Fault planned = losesReply && makesSeveralRoundTrips ? new Fault.LostRequest() : fault;
        nextFault = planned;
        rerunsScript = reruns;
        int faultsBefore = world.injectedFaults().size();
        int callsBefore = world.calls().size();
        Asked asked = new Asked(
                caller.user(),
                cost,
                fleet.check(machine, rules, rule, new Request(rule.domain(), Map.of("user", caller.user()), cost)));
        world.runUntil(() -> !asked.isRunning(), 1_000 + (fault instanceof Fault.Pause pause ? pause.millis() : 0));
        // A request above the limit need not call the store, and a shrunk run may leave the fault out.
        Fault struck = world.injectedFaults().size() > faultsBefore ? planned : Faults.NONE;
        (isFixed ? Situation.WINDOW_CHECK : Situation.LOG_CHECK).reached(struck.outcome());
        int roundTrips = world.calls().size() - callsBefore;
        makesSeveralRoundTrips |= roundTrips > 1;
        Require.that(
                "calls", !Conventions.exceeds(roundTrips, 1, 3), "check() made more than one round trip to the store.");
        if (struck instanceof Fault.LostReply || struck instanceof Fault.CrashAfter) {
            definition.tryAcquire(asked.began(), cost);
            withLostReplies.add(caller);
        }
        if (struck.outcome() == CallOutcome.CRASH) {
            world.runFor(1); // a restart takes time, so names that contain the time stay unique
            return;
        }
        SharedRules.requireAnswered(asked);
        if (struck instanceof Fault.LostRequest || struck instanceof Fault.LostReply) {
            timeoutsInARow++;
            SharedRules.requireFailsOpen(asked);
            return;
        }
        Situation.LONG_STORE_OUTAGE.reachedIf(timeoutsInARow >= 20);
        Situation.CHECK_CROSSES_WINDOW.reachedIf(asked.began() / rule.windowMs() < asked.ended() / rule.windowMs());
        timeoutsInARow = 0;
        Verdict verdict = asked.check().result();
        Require.that(
                "degraded", !verdict.degraded(), "The store was available, but check() returned a degraded verdict.");
        if (makesSeveralRoundTrips && withLostReplies.contains(caller)) {
            return; // the reply was lost before a second round trip was seen, so this caller's count is unknown
        }
        try {
            definition.compare(
                    (_, _) ->
                            verdict.allowed() ? new Allowed(verdict.remaining()) : new Rejected(verdict.retryAfterMs()),
                    asked.ended(),
                    cost);
        } catch (Violation violation) {
            Violation ofUser = violation.during("", "for the user " + Describe.text(caller.user()));
            String note = "the script ran twice, and only its second run took effect";
            throw reruns
                    ? ofUser.during(note, note)
                            .withHint("Check that the script changes nothing outside the store and returns its result."
                                    + " If it does both, check the state that earlier calls left behind.")
                    : ofUser;
        }
    }
}
