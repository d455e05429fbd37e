/**
 * Decides which attempts count for whom, by applying replaced files, groups and decisions to a snapshot.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course.calculate.ledger;
