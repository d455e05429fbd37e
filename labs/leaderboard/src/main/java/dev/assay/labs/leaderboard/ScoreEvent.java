package dev.assay.labs.leaderboard;

/**
 * A won match, as appended by the game servers. A server retries an append that timed out, so the same event may appear
 * several times, always with the same user but not always with the same points. An event is valid if neither string is
 * {@code null} and it has at least 1 point.
 *
 * @param eventId which event it is; ids are 1 to 100 ASCII letters, digits and punctuation marks
 * @param userId who has won; names as in {@link RankedSet}
 * @param points the points won
 * @param createdAt when, in the years 2000 to 2099; it belongs to the board of that month, whenever it arrives
 */
public record ScoreEvent(String eventId, String userId, long points, long createdAt) {}
