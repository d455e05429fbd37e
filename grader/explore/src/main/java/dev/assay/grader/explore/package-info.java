/**
 * {@code assay explore}: plays on a student's code, their branches and files, and the page that shows them. Begin with
 * {@link dev.assay.grader.explore.PlaySession}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.explore;
