package dev.assay.kit.port;

/**
 * A read-only copy of a {@link Store} that lags behind. It shows what the store had committed up to some moment, and
 * never a later commit without an earlier one. It can stop advancing for a long time. Each method is one round trip.
 *
 * <p><b>Failures</b> and <b>misuse</b> are as with {@link Statements#get}.
 */
public interface Replica {
    /** The row with this id, as the copy has it; {@code null} if it has none, or none yet. */
    <V extends Record> Row<V> get(Table<V> table, String id);
}
