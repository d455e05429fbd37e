package dev.assay.labs.shards.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Expect;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plans for configurations that are balanced, and for others. */
@Part(id = "A", title = "The plan")
final class PlanChecks {
    /** More than there are shards; some share a bucket in small hash tables, and some are no cached Integers. */
    private static final List<Integer> GROUPS = List.of(1, 2, 3, 17, 33, 257, 1_025, 2_000_000_000);
    private static final int PLANS_A_SCHEDULE = 40;

    private static void forEachCase(Schedules schedules, BiConsumer<Configuration, List<Integer>> check) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("groups");
            for (int number = 1; number <= PLANS_A_SCHEDULE; number++) {
                List<Integer> before = someGroups(random);
                boolean isBalanced = random.chance(500);
                List<Integer> owners = IntStream.range(0, Configuration.SHARDS)
                        .mapToObj(shard -> isBalanced ? shard % before.size() : random.nextInt(before.size()))
                        .map(before::get)
                        .toList();
                // As it comes from the store, where equal owners are not the same objects.
                Configuration now = Configuration.parse(new Configuration(number, owners).text());
                check.accept(now, random.chance(200) ? before : someGroups(random));
            }
        });
    }

    private static List<Integer> someGroups(RandomStream random) {
        List<Integer> shuffled = new ArrayList<>();
        GROUPS.forEach(group -> shuffled.add(random.nextInt(shuffled.size() + 1), group));
        return shuffled.subList(0, 1 + random.nextInt(shuffled.size()));
    }

    private static Configuration planned(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Configuration next = solution.plan(now, Collections.unmodifiableSet(new LinkedHashSet<>(groups)));
        Expect.that("API", next != null, "The solution's plan gives null.");
        return PlainData.copy(next);
    }

    private static Configuration balancedPlan(ShardsSolution solution, Configuration now, List<Integer> groups) {
        Configuration next = planned(solution, now, groups);
        if (!groups.containsAll(next.owners())) {
            throw new Violation("balance", "The plan " + next.text() + " has an owner that is not among the groups "
                    + groups + ".");
        }
        List<Integer> sizes = sizes(next, groups);
        if (Collections.max(sizes) - Collections.min(sizes) > 1) {
            throw new Violation("balance", "The groups " + groups + " get " + sizes + " shards: these numbers differ"
                    + " by more than one.");
        }
        return next;
    }

    private static List<Integer> sizes(Configuration configuration, List<Integer> groups) {
        return groups.stream().map(group -> Collections.frequency(configuration.owners(), group)).toList();
    }

    /** Each group keeps up to the even share, and each shard of the remainder lets one that has more keep one more. */
    private static long fewestMoves(Configuration now, List<Integer> groups) {
        int share = Configuration.SHARDS / groups.size();
        List<Integer> sizes = sizes(now, groups);
        long kept = sizes.stream().mapToLong(size -> Math.min(size, share)).sum();
        long larger = sizes.stream().filter(size -> size > share).count();
        return Configuration.SHARDS - kept - Math.min(larger, Configuration.SHARDS % groups.size());
    }

    @Test
    @Check(id = "A1", title = "A plan has the next number and is balanced", points = 4, schedules = 10,
            hint = "Several groups can join and leave at once, or none. There can be more groups than shards.")
    void plansAreBalanced(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> Expect.equal("plan", "The number of the plan", now.number() + 1,
                balancedPlan(solution, now, groups).number()));
    }

    @Test
    @Check(id = "A2", title = "A plan moves as few shards as possible", points = 4, schedules = 10,
            hint = "If the shards do not divide evenly, which groups should end with one more? Compare Integers with "
                    + "equals.")
    void plansMoveLittle(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> {
            long moves = Reconfigurations.moves(now, balancedPlan(solution, now, groups));
            if (moves > fewestMoves(now, groups)) {
                throw new Violation("moves", "From " + now.text() + " the plan for the groups " + groups + " moves "
                        + moves + " shards, where " + fewestMoves(now, groups) + " are enough.");
            }
        });
    }

    @Test
    @Check(id = "A3", title = "Equal arguments give equal plans", points = 2, schedules = 5,
            hint = "Break ties by the groups' numbers, not by the order of a set or a hash table.")
    void plansRepeat(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> Expect.equal("plan", "The plan for the same groups in another order",
                balancedPlan(solution, now, groups), planned(solution, now, groups.reversed())));
    }
}
