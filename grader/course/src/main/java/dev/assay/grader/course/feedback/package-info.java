/**
 * What goes back to students: a report and a short text for each, in folders and as learning platforms take feedback
 * files back. Made from the store; nothing is graded for it.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.feedback;
