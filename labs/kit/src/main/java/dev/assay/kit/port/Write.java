package dev.assay.kit.port;

/**
 * A write of {@link Store#transact}, which sets or deletes a row.
 *
 * @param table the row's table
 * @param id the row's id
 * @param value of the table's type; {@code null} deletes the row if it exists
 */
public record Write(Table<?> table, String id, Record value) {}
