/**
 * Writers that turn final grades into exports and reports.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.write;
