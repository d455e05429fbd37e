/**
 * The plain records that the layers of the gradebook pass to each other. Nothing here does I/O.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.model;
