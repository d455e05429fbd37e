package dev.assay.labs.shards.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.GroupReplica;
import dev.assay.labs.shards.testbed.ShardKeys;
import java.util.List;
import java.util.Map;

/** A replica falls behind at each point of a log, and catches up from a snapshot of each later point. */
final class RestorePairs {
    private static final String KEY = ShardKeys.in(0, "k");
    private static final Get GET = new Get(KEY);
    private static final Install FIRST = new Install(0, 1, Map.of(KEY, new Versioned<>(1, "red")));
    private static final Install UNCHANGED = new Install(0, 3, FIRST.data());
    private static final Install EMPTY = new Install(0, 5, Map.of());
    /** A shard visits three times. The repeated operations reveal its state and number. */
    private static final List<GroupOperation> LOG = List.of(
            FIRST,
            GET,
            new Freeze(0, 2),
            new Delete(0, 2),
            UNCHANGED,
            UNCHANGED,
            new Put(KEY, "red", 1),
            GET,
            new Put(KEY, "", 2),
            GET,
            new Freeze(0, 4),
            new Freeze(0, 4),
            new Delete(0, 4),
            UNCHANGED,
            EMPTY,
            GET,
            new Freeze(0, 6),
            new Freeze(0, 6),
            new Delete(0, 6),
            EMPTY);

    private RestorePairs() {}

    static void run(ShardsSolution solution) {
        List<GroupAnswer> answers =
                LOG.stream().map(new GroupReplica(solution)::apply).toList();
        for (int ahead = 1; ahead < LOG.size(); ahead++) {
            GroupReplica leader = after(solution, ahead);
            for (int behind = 0; behind < ahead; behind++) {
                GroupReplica lagging = after(solution, behind);
                // It also takes snapshots itself, before and after it catches up.
                GroupReplica third = new GroupReplica(solution).restoreFrom(lagging);
                third.restoreFrom(lagging.restoreFrom(leader));
                for (int next = ahead; next < Math.min(ahead + 2, LOG.size()); next++) {
                    String what = "The answer to " + LOG.get(next) + ", after a snapshot replaced an older state,";
                    for (GroupReplica replica : List.of(lagging, third)) {
                        Require.matches(
                                "group",
                                "A replica that had fallen behind and was restored answered differently than the leader.",
                                what,
                                answers.get(next),
                                replica.apply(LOG.get(next)));
                    }
                }
            }
        }
    }

    private static GroupReplica after(ShardsSolution solution, int operations) {
        GroupReplica replica = new GroupReplica(solution);
        LOG.subList(0, operations).forEach(replica::apply);
        return replica;
    }
}
