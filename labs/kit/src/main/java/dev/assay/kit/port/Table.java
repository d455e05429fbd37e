package dev.assay.kit.port;

/**
 * A table of a {@link Store}. Its rows' values are plain data: records of primitives, strings, enums, dates, byte
 * arrays, other records, and lists, sets, maps and optionals of these. They are copied on every write and read. A
 * collection comes back as a plain collection, so declare it as {@code List}, {@code Set} or {@code Map}, not as
 * {@code TreeMap}. A table exists as soon as it is first used.
 *
 * @param <V> what a row's value is
 * @param name 1 to 60 characters; tables with the same name are the same table
 * @param type the class of values
 */
public record Table<V extends Record>(String name, Class<V> type) {
    /** @throws IllegalArgumentException if the name is null or blank or too long, or the type is null */
    public Table {
        if (name == null || name.isBlank() || name.length() > 60) {
            throw new IllegalArgumentException("a table's name must have 1 to 60 characters, not: " + name);
        }
        if (type == null) {
            throw new IllegalArgumentException("the table " + name + " has no type");
        }
    }
}
