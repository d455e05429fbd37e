/**
 * The grade database, on SQLite or PostgreSQL. It keeps records, and returns them as a {@link
 * dev.assay.grader.course.model.Snapshot}. No other package has SQL.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.store;
