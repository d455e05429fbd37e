package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.Replicas;

/** One state machine of a solution. What it gives is copied, as if it had crossed a network. */
public final class GroupReplica {
    private final StateMachine<GroupOperation, GroupAnswer> machine;

    /** A replica that has executed nothing. */
    public GroupReplica(ShardsSolution solution) {
        machine = Replicas.create(solution::group);
    }

    /** Executes an operation. */
    public GroupAnswer apply(GroupOperation operation) {
        return PlainData.copy(applyWithoutCopy(machine, operation));
    }

    /** The same, for an answer that is looked at once and passed on to nobody. */
    static GroupAnswer applyWithoutCopy(StateMachine<GroupOperation, GroupAnswer> machine, GroupOperation operation) {
        GroupAnswer answer = machine.apply(operation);
        Require.that("API", answer != null, "A group's apply returned null.");
        return answer;
    }

    /** Replaces this replica's state by a snapshot of another one, and gives this replica. */
    public GroupReplica restoreFrom(GroupReplica other) {
        Replicas.restore(machine, other.machine);
        return this;
    }
}
