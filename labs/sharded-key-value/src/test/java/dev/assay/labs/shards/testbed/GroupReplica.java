package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.PlainValues;
import dev.assay.simulator.fuel.Statics;
import dev.assay.simulator.service.PlainData;

/** One state machine of a solution. What it gives is copied, as if it had crossed a network. */
public final class GroupReplica {
    private final StateMachine<GroupOperation, GroupAnswer> machine;

    /** A replica that has executed nothing. */
    public GroupReplica(ShardsSolution solution) {
        // A replica is a process of its own, even when a controller's request makes the testbed create it.
        machine = Statics.atService(solution::group).get();
        Require.that("API", machine != null, "The solution's group() returned null.");
    }

    /** Executes an operation. */
    public GroupAnswer apply(GroupOperation operation) {
        return PlainData.copy(applyWithoutCopy(operation));
    }

    /** The same, for an answer that is looked at once and passed on to nobody. */
    GroupAnswer applyWithoutCopy(GroupOperation operation) {
        GroupAnswer answer = machine.apply(operation);
        Require.that("API", answer != null, "A group's apply returned null.");
        return answer;
    }

    /** Replaces this replica's state by a snapshot of another one, and gives this replica. */
    public GroupReplica restoreFrom(GroupReplica other) {
        Record snapshot = other.machine.snapshot();
        Require.that("API", snapshot != null, "A group's snapshot returned null.");
        machine.restore(PlainValues.copy(snapshot, "from one replica to another"));
        return this;
    }
}
