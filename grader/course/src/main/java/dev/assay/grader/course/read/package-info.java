/**
 * Readers that turn the course file, class lists, rubrics and worksheets into records.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.read;
