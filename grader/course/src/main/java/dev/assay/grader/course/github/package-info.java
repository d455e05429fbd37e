/**
 * Grading on GitHub. {@link dev.assay.grader.course.github.PushCollector} stores new pushes as attempts, which are
 * graded like any others, and {@link dev.assay.grader.course.github.ResultPoster} posts their results. Only {@code gh}
 * and {@code git} talk to GitHub and handle the token.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.github;
