package dev.assay.labs.music;

/**
 * Something that happened in a player.
 */
public sealed interface PlayEvent {
    /** The unique id of one playing of a track. */
    String playId();

    /** Numbers the events of a play. Later events have higher numbers, possibly with gaps. */
    int seq();

    /** When it happened, on the device's clock. */
    long atMs();

    /**
     * A track begins to play.
     *
     * @param userId who listens
     * @param songId the song that is played
     * @param trackMs how long the track is, at least 1
     */
    record Started(String playId, int seq, long atMs, String userId, String songId,
            long trackMs) implements PlayEvent {}

    /** Playback is paused. */
    record Paused(String playId, int seq, long atMs) implements PlayEvent {}

    /** Playback resumes. */
    record Resumed(String playId, int seq, long atMs) implements PlayEvent {}

    /**
     * The listener has jumped to another position. A paused track stays paused.
     *
     * @param toMs the new position
     */
    record Seeked(String playId, int seq, long atMs, long toMs) implements PlayEvent {}

    /** It has ended; nothing of it is heard any more. */
    record Ended(String playId, int seq, long atMs) implements PlayEvent {}
}
