package dev.assay.labs.leaderboard;

/**
 * A user. The row's id is the user's id.
 *
 * @param nickname the name that clients see
 */
public record UserRow(String nickname) {}
