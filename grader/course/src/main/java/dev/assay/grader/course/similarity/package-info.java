/**
 * Finds similar submissions with JPlag.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.similarity;
