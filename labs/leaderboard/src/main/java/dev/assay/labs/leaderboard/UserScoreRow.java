package dev.assay.labs.leaderboard;

/**
 * A counted event. The row's id is the event's id.
 *
 * @param userId the user who won
 * @param points the points won
 * @param createdAt the time of the win, in milliseconds since 1970
 */
public record UserScoreRow(String userId, long points, long createdAt) {}
