package dev.assay.labs.transactions;

import dev.assay.kit.StateMachine;
import java.util.Optional;

/**
 * One replica of a group, which stores the shards that the group owns. A group executes one operation at a time and
 * never loses its state. It has no clock and cannot send requests.
 *
 * <p><b>Replication.</b> All replicas give the same answers, including a replica that was restored from a snapshot.
 * Sets and maps are compared without regard to their order. Do not let a choice depend on the iteration order of a
 * {@code HashMap} or {@code HashSet}, because that order can differ after a restore.
 *
 * <p><b>Moves.</b> The testbed can move a shard at any moment, even while its keys are locked. In one step, it calls
 * {@link #release} at the old owner, calls {@link #adopt} at the new owner, and updates the directory. A group can
 * therefore get requests for a shard that it does not own.
 *
 * <p><b>Memory.</b> A group keeps a bounded amount of state for each key, and for each client in each shard. It keeps
 * nothing for each transaction, and nothing for each aborted attempt.
 *
 * <p>Limits: If the same clients use the same keys, the groups may need at most twice as much memory after 300
 * transactions as after 30.
 */
public interface Group extends StateMachine<Record, Record> {
    /**
     * Executes a request of a coordinator.
     *
     * @return the answer, never null
     */
    @Override
    Record apply(Record request);

    /**
     * Stops serving a shard that this group owns, and frees the memory of its keys and values. The group's other shards
     * are not affected.
     *
     * @return everything that the next owner needs to continue where this group stopped, never null
     */
    Record release(int shard);

    /**
     * Starts serving a shard that this group does not own. The group may have owned it earlier.
     *
     * @param state a copy of what the previous owner's {@link #release} returned; empty for the shard's first owner
     */
    void adopt(int shard, Optional<Record> state);
}
