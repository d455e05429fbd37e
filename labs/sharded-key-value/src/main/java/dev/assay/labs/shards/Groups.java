package dev.assay.labs.shards;

/**
 * The connection to the groups. Each group is a replicated state machine: it executes one operation at a time and
 * forgets nothing. A call takes 2 to 40 ms. A request or its answer can be lost, and a group can be unreachable for any
 * length of time. A request can also arrive up to 4 s late, after its sender has given up or crashed.
 */
public interface Groups {
    /**
     * Sends one operation to a group, without retrying.
     *
     * @param group an owner in some configuration
     * @throws dev.assay.kit.port.OutcomeUnknown after 300 ms without an answer
     * @throws dev.assay.kit.port.Unavailable if the group could not be reached, and the call has had no effect
     * @throws IllegalArgumentException if the group is not positive, or there is no such shard
     */
    GroupAnswer ask(int group, GroupOperation operation);
}
