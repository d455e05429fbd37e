/**
 * Finds the uploads in a folder, a roster or the download of a learning platform. Each platform has a {@link
 * dev.assay.grader.course.read.submissions.Platform} that knows how it names files.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.read.submissions;
