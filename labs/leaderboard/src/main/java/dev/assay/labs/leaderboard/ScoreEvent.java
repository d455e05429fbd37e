package dev.assay.labs.leaderboard;

/**
 * A won match, as appended by the game servers. A server retries an append that timed out, so the same event may appear
 * several times, always with the same user but not always with the same points or time. An event is valid if neither
 * string is {@code null} and it has at least 1 point.
 *
 * @param eventId the event's id: 1 to 100 ASCII letters, digits and punctuation marks
 * @param userId the user who won; a valid name as in {@link RankedSet}
 * @param points the points won
 * @param createdAt the time of the win, in milliseconds since 1970 and in the years 2000 to 2099; the event counts for
 *     that month, whenever it arrives
 */
public record ScoreEvent(String eventId, String userId, long points, long createdAt) {}
