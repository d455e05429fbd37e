package dev.assay.labs.music;

/**
 * A job to publish a new upload of a song.
 *
 * @param songId its id
 * @param revision which upload it is: 1 is the first, and a later upload has a higher number
 * @param sourceKey the blob that was uploaded
 */
public record TranscodeJob(String songId, long revision, String sourceKey) {}
