package dev.assay.labs.music;

/**
 * Plays one track, as a state machine driven by events. Methods are called one at a time.
 *
 * <ul>
 *   <li>Segments are appended in order and once each, from the one that contains the position of the last play or seek.
 *   <li>At most one fetch is in flight. The answer to a fetch that was cancelled, or that began before a seek, is
 *     ignored, even if it is for the segment jumped to.
 *   <li>A segment is fetched only if the buffer can hold it.
 *   <li>The rendition is what {@link Abr#choose} says, but the first segment after a seek may use the lowest.
 *     {@link Abr#onDownload} is called for every fetch that brought a segment.
 *   <li>During a fetch, the player regularly asks {@link Abr#abandon}. If it returns true, the fetch is cancelled and
 *     the segment is fetched at the lowest rendition that exists. That replacement fetch is never abandoned.
 *   <li>After {@link FetchError#NOT_FOUND}, another rendition is fetched. If none is left, the player calls
 *     {@link PlayerContext#fail}, after which nothing more is fetched or appended, whatever happens. It tries a missing
 *     rendition again only after a seek, if at all.
 *   <li>After any other error, the segment is fetched again after a wait, which grows with each failure in a row up to
 *     a maximum. After repeated failures, the fetch is at the lowest rendition that exists. A segment that arrives, or
 *     a seek, resets the count of failures.
 *   <li>The player fetches whenever these rules allow it.
 * </ul>
 *
 * <p><b>Recovery.</b> The wait below is the player's backoff. A circuit breaker is allowed only if its waits follow the
 * same rules. {@link MusicSolution} says when normal service must be back.
 *
 * <p>Conventions: A fetch needs {@code bufferedMs + segmentMs <= maxBufferMs}, and starts within a second of being
 * allowed. The wait is at least 500 ms, no shorter than the wait before, at least 4 s from the fifth failure on, and at
 * most 8 s. The lowest rendition is used from the second failure on. {@link Abr#abandon} is asked every 500 ms, counted
 * from the fetch's beginning, and an abandoned fetch is also reported to {@code onDownload}.
 */
public interface Player {
    /** The listener presses play: the track begins at 0. Called once, first. */
    void onPlay();

    /** A fetch has brought a segment. */
    void onFetched(long fetchId, SegmentData data);

    /** A fetch has failed. */
    void onFetchFailed(long fetchId, FetchError error);

    /**
     * The listener seeks. What is buffered has to be flushed before this returns. A position at or beyond the end of
     * the track means its end, so nothing more is fetched.
     *
     * @param positionMs from the beginning of the track, at least 0; you may assume that it is less than a day
     * @throws IllegalArgumentException if it is negative
     */
    void onSeek(long positionMs);

    /** Playback stops. Buffering does not. */
    void onPause();

    /** Playback resumes. */
    void onResume();

    /** A timer has run out. */
    void onTimer(int tag);
}
