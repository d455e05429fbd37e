/**
 * What instructors put on platforms that run graders: Gradescope, PrairieLearn, Classroom 50. Each package holds the
 * built program, so that nothing is built there, and a small script that speaks the platform's language of folders and
 * files. Packages for Gradescope and PrairieLearn hold hidden tests and are for instructors only; the one for Classroom
 * 50 can be read by everybody and holds what {@link dev.assay.grader.publish.ProgramFiles#addPublic} lets through.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.publish.platform;
