package dev.assay.labs.shards.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.GroupMemory;
import dev.assay.labs.shards.testbed.GroupReplica;
import dev.assay.labs.shards.testbed.ShardKeys;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group's state machine, called directly. */
@Part(id = "B", title = "One group by the book")
final class GroupChecks {
    @Test
    @Check(
            id = "B1",
            title = "A group reads and writes the keys of the shards that it serves",
            points = 3,
            keeps = "B5 runs the same script; here a group earns its points without snapshots.")
    void servedKeys(ShardsSolution solution) {
        new GroupScripts(solution, 0).readsAndWrites();
    }

    @Test
    @Check(
            id = "B2",
            title = "A shard leaves and comes back, and another one stays",
            points = 4,
            keeps = "B5 runs the same script; here a group earns its points without snapshots.")
    void shardLeavesAndReturns(ShardsSolution solution) {
        new GroupScripts(solution, 0).awayAndBack();
    }

    @Test
    @Check(
            id = "B3",
            title = "Freeze, Install and Delete arrive twice, late and out of order",
            points = 6,
            keeps = "B5 runs the same script; here a group earns its points without snapshots.")
    void operationsOutOfTurn(ShardsSolution solution) {
        new GroupScripts(solution, 0).repeatedAndLate();
    }

    @Test
    @Check(id = "B4", title = "A deleted shard takes no memory", points = 2)
    @AlsoRuns(stress = "ShardsStress#groupMemory", schedules = 1, submitted = "group")
    void deletionFreesMemory(ShardsSolution solution) {
        GroupMemory.requireFreedByDelete(solution);
    }

    @Test
    @Check(
            id = "B5",
            title = "Replicas restart from snapshots, and get them from each other",
            points = 5,
            hint = "If the tests without snapshots pass, check snapshot() and restore(). A snapshot has the state,"
                    + " number and keys of every shard, including frozen and deleted ones, and restore() replaces"
                    + " everything.",
            hintFor = {"group"})
    @AlsoRuns(stress = "ShardsStress#group", schedules = 30, submitted = "group")
    @AlsoRuns(stress = "ShardsStress#snapshots", schedules = 1, submitted = "group")
    @AlsoRuns(stress = "ShardsStress#constantSnapshots", schedules = 15, submitted = "group")
    void snapshotsKeepEverything(ShardsSolution solution) {
        for (int interval = 1; interval <= 5; interval++) {
            new GroupScripts(solution, interval).readsAndWrites();
            new GroupScripts(solution, interval).awayAndBack();
            new GroupScripts(solution, interval).repeatedAndLate();
        }
        GroupReplica used = new GroupReplica(solution);
        used.apply(new Install(0, 5, Map.of()));
        used.restoreFrom(new GroupReplica(solution));
        Require.matches(
                "restore",
                "After restoring the snapshot of a new group, apply() did not answer a Get with NotHere. Restoring"
                        + " must drop the shards that the replica had.",
                "The answer to a Get after the snapshot of a new group was restored",
                new NotHere(),
                used.apply(new Get(ShardKeys.in(0, "k"))));
        Require.matches(
                "restore",
                "After restoring the snapshot of a new group, apply() did not answer an Install with Applied."
                        + " Restoring must also reset the shards' configuration numbers.",
                "The answer to an Install after the snapshot of a new group was restored",
                new Applied(),
                used.apply(new Install(0, 1, Map.of())));
    }
}
