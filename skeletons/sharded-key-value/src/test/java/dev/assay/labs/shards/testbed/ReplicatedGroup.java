package dev.assay.labs.shards.testbed;

import dev.assay.kit.StateMachine;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.Replicas;

/** A group whose state machine runs on several {@link Replicas}, which must all give the same answers. */
public final class ReplicatedGroup {
    private final Replicas<StateMachine<GroupOperation, GroupAnswer>> replicas;

    /**
     * A group with an empty log.
     *
     * @param interval how many operations lie between two snapshots; with 0 the leader works alone and takes none
     */
    public ReplicatedGroup(ShardsSolution solution, int interval) {
        replicas = new Replicas<>(solution::group, interval);
    }

    /** Appends an operation to the log, and gives the answer. */
    public GroupAnswer apply(GroupOperation operation) {
        return replicas.apply(operation, machine -> PlainData.copy(GroupReplica.applyWithoutCopy(machine, operation)));
    }

    /** What the leader would answer to a read; the log stays as it is. */
    GroupAnswer peek(String key) {
        return GroupReplica.applyWithoutCopy(replicas.leader(), new Get(key));
    }
}
