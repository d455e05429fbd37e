/**
 * Who is who in a course. Every source of submissions names students in its own way, and each such name is an {@link
 * dev.assay.grader.course.people.Account}. The {@link dev.assay.grader.course.people.ClassList} groups accounts into
 * people. It is a pure function of the accounts, so it does not depend on the order in which they were seen.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.people;
