package dev.assay.grader.course;

/**
 * A row that puts a student into a team.
 *
 * @param team empty if the row says that the student works alone
 */
public record Membership(String team, Run run, Place place) {}
