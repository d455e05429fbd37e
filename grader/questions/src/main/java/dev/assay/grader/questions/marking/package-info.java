/**
 * Marks the responses that a class has typed into the common form. Start with {@link
 * dev.assay.grader.questions.marking.Marking}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions.marking;
