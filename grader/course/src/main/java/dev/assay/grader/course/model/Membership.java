package dev.assay.grader.course.model;

/**
 * A row that puts a student into a team.
 *
 * @param team empty if the row says that the student works alone
 */
public record Membership(String team, Run run, Place place) {}
