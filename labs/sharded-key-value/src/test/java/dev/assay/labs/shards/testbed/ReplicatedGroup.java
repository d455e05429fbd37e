package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Violation;

/**
 * Does to a group's state machine what Raft would do, without messages. A leader executes the whole log. One follower
 * restarts again and again from its own snapshot. Another one misses parts of the log and then gets the leader's
 * snapshot. All that execute an operation must give the same answer.
 */
public final class ReplicatedGroup {
    private final ShardsSolution solution;
    private final int interval;
    private final GroupReplica leader;
    private final GroupReplica lagging;
    private GroupReplica restarting;
    private int executed;
    private boolean isLagging;

    /**
     * A group with an empty log.
     *
     * @param interval how many operations lie between two snapshots; with 0 the leader works alone and takes none
     */
    public ReplicatedGroup(ShardsSolution solution, int interval) {
        this.solution = solution;
        this.interval = interval;
        leader = new GroupReplica(solution);
        lagging = new GroupReplica(solution);
        restarting = new GroupReplica(solution);
    }

    /** Appends an operation to the log, and gives the answer. */
    public GroupAnswer apply(GroupOperation operation) {
        GroupAnswer answer = leader.apply(operation);
        if (interval > 0) {
            replicate(operation, answer);
        }
        return answer;
    }

    /** What the leader would answer to a read; the log stays as it is. */
    GroupAnswer peek(String key) {
        return leader.applyWithoutCopy(new Get(key));
    }

    private void replicate(GroupOperation operation, GroupAnswer answer) {
        GroupAnswer restarted = restarting.apply(operation);
        if (!answer.equals(restarted)) {
            throw Violation.of(
                    "replicas",
                    "A replica that restarted from its own snapshot gave a different answer than one that kept"
                            + " running.",
                    "The leader answers " + operation + " with " + answer
                            + ", but a replica that restarts from its snapshots answers " + restarted + ".");
        }
        GroupAnswer caughtUp = isLagging ? answer : lagging.apply(operation);
        if (!answer.equals(caughtUp)) {
            throw Violation.of(
                    "replicas",
                    "A replica whose state was replaced by the leader's snapshot gave a different answer than the"
                            + " leader.",
                    "The leader answers " + operation + " with " + answer
                            + ", but a replica whose state was replaced by the leader's snapshot answers " + caughtUp
                            + ".");
        }
        if (++executed % interval == 0) {
            restarting = new GroupReplica(solution).restoreFrom(restarting);
            if (isLagging) {
                lagging.restoreFrom(leader);
            }
            isLagging = !isLagging;
        }
    }
}
