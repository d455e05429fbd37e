/**
 * Questions to students about the code that they handed in. Begin with {@link dev.assay.grader.questions.Questioner},
 * which changes a submission a little, finds out what each change breaks, and asks about that.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.questions;
