/**
 * Reads tables, and the numbers and times in their cells.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.read.table;
