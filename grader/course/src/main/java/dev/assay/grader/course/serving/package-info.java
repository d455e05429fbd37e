/**
 * The rules of the course's server, without HTTP. Read {@link dev.assay.grader.course.serving.ServedCourse} first.
 *
 * <p>A request stores a fact or reads, and never grades or calculates. Grades come from an immutable view, which a
 * background thread replaces. Calculating one student costs more than half as much as the whole class, so there is no
 * calculation for a single page. Uploads and their scores are read from the database instead, so that they appear at once.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.serving;
