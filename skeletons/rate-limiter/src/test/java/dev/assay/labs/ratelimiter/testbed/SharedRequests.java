package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Requests to a fleet under several rules, as moves for {@code assay explore} and {@code assay stress}. */
public final class SharedRequests {
    private final Fleet fleet;
    private final List<Rule> rules;
    private final Map<Rule, List<Asked>> asked = new LinkedHashMap<>();

    /** No requests yet. The rules may only name the attribute "user". */
    public SharedRequests(Fleet fleet, List<Rule> rules) {
        this.fleet = fleet;
        this.rules = rules;
    }

    /** Adds the move {@code ask NAME}: a machine checks a request of a user, under a rule that fits it. */
    public void offer(ClientMoves moves, String name, int machine, Rule rule, String user, long cost) {
        Request request = new Request(rule.domain(), Map.of("user", user), cost);
        List<Asked> ofRule = asked.computeIfAbsent(rule, _ -> new ArrayList<>());
        moves.request(name, () -> {
            Situation.RIVAL_CHECK.reachedIf(ofRule.stream()
                    .anyMatch(one -> one.isRunning() && one.caller().equals(user)));
            ofRule.add(new Asked(user, cost, fleet.check(machine, rules, rule, request)));
        });
    }

    /** Visits every check that has ended, with its rule. Those of a machine that died have not. */
    public void forEachEnded(BiConsumer<Rule, Asked> action) {
        asked.forEach((rule, all) -> all.stream().filter(Asked::hasEnded).forEach(one -> action.accept(rule, one)));
    }

    /** Whether no check is still running. */
    public boolean haveAllEnded() {
        return asked.values().stream().flatMap(List::stream).noneMatch(Asked::isRunning);
    }

    /** Checks the verdicts so far, if a call that timed out can reach the store up to so many milliseconds later. */
    public void requireRules(long lateMillis) {
        forEachEnded((_, one) -> SharedRules.requireAnswered(one));
        asked.forEach((rule, all) -> SharedRules.requireLimit(rule, all, lateMillis));
        int checks = asked.values().stream().mapToInt(List::size).sum();
        if (Conventions.exceeds(fleet.world().calls().size(), checks, 3L * checks)) { // otherwise only D7 charges
            SharedRules.requireOneRoundTrip(fleet.world(), checks);
        }
    }
}
