/**
 * Calculates final grades, their steps and their problems, without I/O and without a clock. Start at {@link
 * dev.assay.grader.course.calculate.Term}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.calculate;
