package dev.assay.kit.port;

import java.util.List;

/**
 * What can be done with the rows of a database. One statement is one round trip. On a {@link Store} each is a
 * transaction of its own; on a {@link Tx} it belongs to the transaction.
 *
 * <p><b>Order.</b> Ids are ordered by their UTF-8 bytes. <b>Misuse.</b> A {@code null}, a limit of less than 1, or a
 * row id that is empty, is longer than 200 characters or contains U+0000 causes an {@link IllegalArgumentException} and
 * has no effect. A value that is not plain data fails the test, with a message that says why.
 */
public interface Statements {
    /** The row with this id; {@code null} if there is none. Never waits for others. */
    <V extends Record> Row<V> get(Table<V> table, String id);

    /**
     * Rows with from &lt;= id &lt; to, ascending. Never waits for others.
     *
     * @param from the first id, inclusive; the empty string sorts before all ids
     * @param to the end of the range, exclusive; see {@link Keys#prefixEnd}
     * @param limit the maximum number of rows, at least 1
     */
    <V extends Record> List<Row<V>> scan(Table<V> table, String from, String to, int limit);

    /**
     * Adds a row, unless there is one with this id. Waits while another open transaction has locked the absent id or
     * written the row.
     *
     * @return false if the id already exists, in which case nothing is changed
     */
    <V extends Record> boolean insert(Table<V> table, String id, V value);

    /**
     * Replaces a row's value if it still has this version (compare-and-set).
     *
     * @return false if the row has a different version or is gone, in which case nothing is changed
     */
    <V extends Record> boolean replace(Table<V> table, String id, long version, V value);

    /**
     * Removes a row.
     *
     * @return false if there is no such row
     */
    boolean delete(Table<?> table, String id);
}
