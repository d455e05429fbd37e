/**
 * Connects the layers: finds the files that have changed, reads them into the store, and calculates the grades.
 * {@code class update} and the commands that import one file use the same classes.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.update;
