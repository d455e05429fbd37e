package dev.assay.labs.shards.stress;

import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.GroupAnswers;
import dev.assay.labs.shards.testbed.GroupReplica;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A large shard passes through a group, which is restored from a snapshot before every step. */
final class LargeShard {
    private static final GroupAnswer APPLIED = new GroupAnswer.Applied();

    private LargeShard() {}

    static void run(ShardsSolution solution, Schedule schedule) {
        Map<String, Versioned<String>> data = new TreeMap<>();
        for (int key = schedule.size("keys", 1_100); key > 0; key--) {
            data.put(ShardKeys.in(0, "k" + key), new Versioned<>(1L << (key % 40), "v" + key));
        }
        GroupReplica replica = new GroupReplica(solution);
        require(replica, new Install(0, 1, data), APPLIED);
        Put put = new Put(ShardKeys.in(0, "long"), "x".repeat(schedule.size("characters", 70_000)), 0);
        require(replica, put, APPLIED);
        data.put(put.key(), new Versioned<>(1, put.value()));
        require(replica, new Freeze(0, 2), new GroupAnswer.Frozen(data));
        age(replica, schedule.size("visits while frozen", 40), 1_000);
        require(replica, new Freeze(0, 2), new GroupAnswer.Frozen(data));
        require(replica, new Delete(0, 2), APPLIED);
        age(replica, schedule.size("visits while absent", 400), 10_000);
        require(replica, new Install(0, 1, Map.of()), new GroupAnswer.Refused());
    }

    /** Executes many operations on another shard, with higher numbers. */
    private static void age(GroupReplica replica, int visits, int firstNumber) {
        for (int visit = 0; visit < visits; visit++) {
            long number = firstNumber + 2L * visit;
            replica.apply(new Install(1, number, Map.of()));
            replica.apply(new Freeze(1, number + 1));
            replica.apply(new Delete(1, number + 1));
        }
    }

    private static void require(GroupReplica replica, GroupOperation operation, GroupAnswer expected) {
        GroupAnswer answer = replica.restoreFrom(replica).apply(operation);
        BooleanSupplier isAbsent =
                () -> replica.apply(new GroupOperation.Get(ShardKeys.in(0, "k"))) instanceof GroupAnswer.NotHere;
        if (!GroupAnswers.isAccepted(operation, expected, answer, isAbsent)) {
            throw Violation.of(
                    "group",
                    "A restored group gave a wrong answer for a large shard, or after many operations on another one.",
                    "A restored group must answer " + operation.getClass().getSimpleName() + " of a large shard with "
                            + expected.getClass().getSimpleName() + ", but it answered with "
                            + (expected.getClass().isInstance(answer)
                                    ? "other keys, values or versions."
                                    : answer.getClass().getSimpleName() + "."));
        }
    }
}
