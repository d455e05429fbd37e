/** Runs the steps of a course update in order. Internal: not part of the supported API. */
package dev.assay.grader.course.workflow;
