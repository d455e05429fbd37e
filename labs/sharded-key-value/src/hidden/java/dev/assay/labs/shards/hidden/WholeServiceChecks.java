package dev.assay.labs.shards.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.ShardedWorkload;
import org.junit.jupiter.api.Test;

/** Groups, controllers and clerks of the submission together. */
@Part(id = "E", title = "All at once")
final class WholeServiceChecks {
    @Test
    @Check(
            id = "E1",
            title = "Clients keep working while controllers compete and crash, and calls are lost",
            points = 14,
            schedules = 10,
            hint = "This test runs your groups, controllers and clerks together, so the cause can be in any of them."
                    + " If a test of a single class fails too, fix that failure first.",
            hintFor = {"owner", "data", "served", "publish", "settled", "ends", "number"},
            keeps = "Only here do all parts of a submission meet, under several faults at once.")
    void everythingTogether(ShardsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new ShardedWorkload(schedule, 4, Configuration.SHARDS, 60).run(solution, 7));
    }
}
