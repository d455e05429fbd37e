package dev.assay.labs.leaderboard;

/**
 * A player's place.
 *
 * @param userId the player's id
 * @param score the player's points
 * @param rank 1 is the best; tied players share a rank, and the following ranks are skipped: 1, 2, 2, 4
 */
public record Ranked(String userId, long score, long rank) {}
