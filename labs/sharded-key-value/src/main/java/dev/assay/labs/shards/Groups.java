package dev.assay.labs.shards;

/**
 * The way to the groups. Each is a replicated state machine: it executes one operation at a time and forgets nothing. A
 * call takes 2 to 40 ms. A request can be lost, or its answer, and a group can be away for any length of time. A
 * request can also arrive up to 4 s late, when its sender has given up or died.
 */
public interface Groups {
    /**
     * Asks a group once.
     *
     * @param group an owner in some configuration
     * @throws dev.assay.kit.port.OutcomeUnknown after 300 ms without an answer
     * @throws dev.assay.kit.port.Unavailable if the group was not there, and the call has had no effect
     * @throws IllegalArgumentException if the group is not positive, or there is no such shard
     */
    GroupAnswer ask(int group, GroupOperation operation);
}
