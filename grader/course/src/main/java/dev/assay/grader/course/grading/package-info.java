/**
 * Grades stored submissions, on this machine or through the queue that workers share.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.grading;
