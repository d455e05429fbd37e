/**
 * A class of students: what they have handed in ({@link dev.assay.grader.course.Handins}), how all of it is graded
 * ({@link dev.assay.grader.course.ClassGrading}) and where grades are kept ({@link
 * dev.assay.grader.course.ClassStore}). A grade is made by the same line as a single one, and remembered under what it
 * depends on; names of people stay in the store and never get into a score. Which submissions look alike is for another
 * program to say ({@link dev.assay.grader.course.JPlag}).
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course;
