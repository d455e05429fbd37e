package dev.assay.labs.transactions;

import java.util.List;

/**
 * A coordinator's connection to the groups and to the directory, which knows the owner of each shard. A call takes 2 to
 * 40 ms. A request or its answer can be lost, and a group or the directory can be unreachable for any length of time.
 * A group that no longer owns any shard may stay unreachable forever.
 *
 * <p>A request may be executed late, or more than once, at any time: even after its transaction has been answered and
 * its shard has moved away and back.
 */
public interface Groups {
    /**
     * Sends one request to a group, without retrying.
     *
     * @param group a group that owns a shard or has owned one
     * @param request if your requests share an interface, pass {@code (Record) request}
     * @return the result of the group's {@link Group#apply}
     * @throws dev.assay.kit.port.OutcomeUnknown after 300 ms without an answer
     * @throws dev.assay.kit.port.Unavailable if the group could not be reached, and the call has had no effect
     * @throws IllegalArgumentException if there is no such group
     */
    Record ask(int group, Record request);

    /**
     * Asks the directory for the id of each shard's owner, without retrying. The answer may be out of date by the time
     * you use it.
     *
     * @return an unmodifiable list, indexed by shard
     * @throws dev.assay.kit.port.OutcomeUnknown after 300 ms without an answer
     * @throws dev.assay.kit.port.Unavailable if the directory could not be reached
     */
    List<Integer> owners();
}
