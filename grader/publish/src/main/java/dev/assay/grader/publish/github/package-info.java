/**
 * The repositories with which a course runs on GitHub: a template for each lab, and one that grades.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.publish.github;
