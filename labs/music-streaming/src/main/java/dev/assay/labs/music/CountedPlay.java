package dev.assay.labs.music;

/**
 * A play that counts: for charts, and for royalties.
 *
 * @param playId the play's id
 * @param userId who listened
 * @param songId the song that was played
 */
public record CountedPlay(String playId, String userId, String songId) {}
