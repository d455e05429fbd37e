/**
 * Commands for students, and what only they use.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.student;
