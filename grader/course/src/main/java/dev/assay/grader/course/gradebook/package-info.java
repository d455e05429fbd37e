/**
 * From grades to marks: what a course's rules make of attempts, late days and exceptions, and the tables that learning
 * platforms read. All of it is arithmetic on data that is given, the times of submissions included; nothing is graded
 * here, and no clock is asked.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.gradebook;
