/**
 * Generates questions for students about their own code. A question describes one recorded call of the student's
 * program, and asks for something that the student can work out by reading. Start with {@link
 * dev.assay.grader.questions.Questioner}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions;
