package dev.assay.labs.shards.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.PlanRules;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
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

    @Test
    @Check(id = "A1", title = "A plan has the next number and is balanced", points = 4, schedules = 10)
    void plansAreBalanced(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> PlanRules.requireBalanced(solution, now, groups));
    }

    @Test
    @Check(id = "A2", title = "A plan moves as few shards as possible", points = 4, schedules = 10)
    @AlsoRuns(stress = "ShardsStress#plans", schedules = 100)
    void plansMoveLittle(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> PlanRules.requireFewestMoves(solution, now, groups));
    }

    @Test
    @Check(
            id = "A3",
            title = "Equal arguments give equal plans",
            points = 2,
            schedules = 5,
            hint = "Break ties by group id, not by the iteration order of a set or a hash table.",
            hintFor = {"plan"})
    void plansRepeat(ShardsSolution solution, Schedules schedules) {
        forEachCase(schedules, (now, groups) -> PlanRules.requireRepeatable(solution, now, groups));
    }
}
