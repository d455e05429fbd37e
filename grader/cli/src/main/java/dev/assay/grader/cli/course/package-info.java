/**
 * Commands for instructors: grading one submission or a class, and the gradebook.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.course;
