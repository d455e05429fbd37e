package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;

/** What {@link ShardsSolution#plan} promises. Groups are lists here, because their order must not matter. */
public final class PlanRules {
    private PlanRules() {}

    /** Requires the next number, and an even share for each of the groups. */
    public static void requireBalanced(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Configuration next = balancedPlan(solution, now, groups);
        if (next.equals(now) && !Conventions.areEnforced()) {
            return; // nothing moves, so nothing needs to be published
        }
        Require.matches(
                "plan",
                "plan() did not return a configuration whose number is the current number plus one.",
                "The number of the plan",
                now.number() + 1,
                next.number());
    }

    /** Requires a balanced plan that moves as few shards as possible. */
    public static void requireFewestMoves(ShardsSolution solution, Configuration now, List<Integer> groups) {
        long moves = Changes.moves(now, balancedPlan(solution, now, groups));
        if (moves > fewestMoves(now, groups)) {
            throw Violation.of(
                    "moves",
                    "A plan moved more shards than a balanced plan has to.",
                    "plan(" + now.text() + ", " + groups + ") moved " + moves + " shards, but "
                            + fewestMoves(now, groups) + " are enough.");
        }
    }

    /** Requires the same plan when the groups are given in the opposite order. */
    public static void requireRepeatable(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Require.matches(
                "plan",
                "plan() returned different configurations for the same groups in different orders. The order must not"
                        + " matter.",
                "From " + now.text() + ", the plan for the groups " + groups + " in the opposite order",
                balancedPlan(solution, now, groups),
                planned(solution, now, groups.reversed()));
    }

    private static Configuration planned(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Configuration next = solution.plan(now, Collections.unmodifiableSet(new LinkedHashSet<>(groups)));
        Require.that("API", next != null, "The solution's plan returned null.");
        return PlainData.copy(next);
    }

    private static Configuration balancedPlan(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Configuration next = planned(solution, now, groups);
        if (!groups.containsAll(next.owners())) {
            throw Violation.of(
                    "balance",
                    "A plan gave a shard to a group that is not among the given groups.",
                    "The plan " + next.text() + " has an owner that is not among the groups " + groups + ".");
        }
        List<Integer> sizes = sizes(next, groups);
        if (Collections.max(sizes) - Collections.min(sizes) > 1) {
            throw Violation.of(
                    "balance",
                    "In a plan, two groups' numbers of shards differed by more than one.",
                    "plan() gave the groups " + groups + " " + sizes + " shards. These may differ by at most one.");
        }
        return next;
    }

    private static List<Integer> sizes(Configuration configuration, List<Integer> groups) {
        return groups.stream()
                .map(group -> Collections.frequency(configuration.owners(), group))
                .toList();
    }

    /** Each group keeps up to the even share, and each shard of the remainder lets one that has more keep one more. */
    private static long fewestMoves(Configuration now, List<Integer> groups) {
        int share = Configuration.SHARDS / groups.size();
        List<Integer> sizes = sizes(now, groups);
        long kept = sizes.stream().mapToLong(size -> Math.min(size, share)).sum();
        long larger = sizes.stream().filter(size -> size > share).count();
        return Configuration.SHARDS - kept - Math.min(larger, Configuration.SHARDS % groups.size());
    }
}
