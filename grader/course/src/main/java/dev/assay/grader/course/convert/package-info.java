/**
 * Converts a grade database of an earlier release, once and in one transaction. No other package knows which version
 * wrote a row. Where an earlier release had other rules, the conversion stores their effect as plain data.
 *
 * <p>For a new table, add it to store.sql and raise {@code StoreDatabase.VERSION}. A stored value that changes its form
 * or meaning also needs a step in {@link Conversion}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.convert;
