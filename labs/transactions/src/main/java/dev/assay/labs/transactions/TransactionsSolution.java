package dev.assay.labs.transactions;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Ids;
import dev.assay.kit.port.Time;

/**
 * How the tests reach a solution. Every method returns a new object, and makes no call to a group.
 *
 * <p>You design the protocol between coordinators and groups. Requests, answers, snapshots and released shards are
 * records that you define. They must be plain data: primitives, strings, enums, other records, and lists, sets, maps
 * and optionals of these. Declare collections as {@code List}, {@code Set} or {@code Map}. They are copied in transit
 * and arrive unmodifiable. A {@link Transaction} is plain data too.
 */
@Entry("transactions.Solution")
public interface TransactionsSolution {
    /**
     * One replica of a group, which owns no shard yet.
     *
     * @param id the group's id, any positive number
     */
    Group group(int id);

    /**
     * A coordinator. It has no disk, and after a crash it does not come back.
     *
     * @param time the clocks of two coordinators can differ by any amount
     * @param ids for designs that need unique names
     */
    Coordinator coordinator(Groups groups, Time time, Ids ids);
}
