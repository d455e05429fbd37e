/**
 * Copies the course file, and the files that it names, into the grade database.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.folder;
