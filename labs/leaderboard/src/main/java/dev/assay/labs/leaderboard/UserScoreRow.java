package dev.assay.labs.leaderboard;

/**
 * A counted event, under its id.
 *
 * @param userId whose it is
 * @param points the points won
 * @param createdAt when
 */
public record UserScoreRow(String userId, long points, long createdAt) {}
