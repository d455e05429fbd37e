/**
 * Sheets of questions as files: for people, and for the quizzes of learning platforms. Begin with {@link
 * dev.assay.grader.questions.format.QuestionFormat}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions.format;
