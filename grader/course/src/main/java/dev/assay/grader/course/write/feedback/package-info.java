/**
 * Writes the feedback for each student, in folders and as the packages that learning platforms take.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.write.feedback;
