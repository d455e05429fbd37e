/**
 * The client of a course's server, which {@code assay submit} uses. It runs in students' projects, so it needs only the
 * JDK's HTTP client, and none of the modules for instructors.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.submit;
