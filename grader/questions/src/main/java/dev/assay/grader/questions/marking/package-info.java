/**
 * Writes the sheets and the answer key for a class, and marks the responses. Start with {@link
 * dev.assay.grader.questions.marking.Marking}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions.marking;
