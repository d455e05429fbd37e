package dev.assay.kit.port;

/**
 * A precondition of {@link Store#transact}: a row must have this version.
 *
 * @param table the row's table
 * @param id the row's id
 * @param version the required version; 0 means that the row must not exist
 */
public record Check(Table<?> table, String id, long version) {}
