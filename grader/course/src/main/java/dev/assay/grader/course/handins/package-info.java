/**
 * What a class has handed in, from what an instructor has: a folder, a roster, the download of a learning platform. Each
 * platform has a {@link dev.assay.grader.course.handins.Platform} that knows how it names files; {@link
 * dev.assay.grader.course.handins.SubmissionChoice} decides which of a student's files are the submission, by what is in
 * them.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.handins;
