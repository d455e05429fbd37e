package dev.assay.labs.music;

/**
 * Plays one track, as a state machine driven by events. Methods are called one at a time.
 *
 * <ul>
 *   <li>Segments are appended in order and once each, from the one that contains the position of the last play or seek.
 *   <li>At most one fetch is in flight. The answer to a fetch that was cancelled, or that began before a seek, is
 *       ignored, even if it is for the segment jumped to.
 *   <li>A segment is fetched only if the buffer can hold it: {@code bufferedMs + segmentMs <= maxBufferMs}, with the
 *       length of that segment.
 *   <li>The rendition is what {@link Abr#choose} says, but the first segment after a seek may use the lowest. While a
 *       fetch is in flight, {@link Abr#abandon} is asked every 500 ms, counted from the fetch's beginning. If it
 *       returns true, the fetch is cancelled and the segment is fetched at the lowest rendition that exists. That
 *       replacement fetch is never abandoned, whatever {@code abandon} returns. {@link Abr#onDownload} is called for
 *       every fetch that brought a segment or was abandoned.
 *   <li>After {@link FetchError#NOT_FOUND}, another rendition is fetched. If none is left, call {@code fail("segment
 *       <i> unavailable")}, after which nothing more is fetched or appended, whatever happens. After a seek, the player may
 *       remember which renditions were not found, or try them again. If it knows that the chosen rendition is missing,
 *       it fetches any other that may exist.
 *   <li>After any other error, the segment is fetched again after a wait. The wait is at least 500 ms, no shorter than
 *       the wait before, at least 4 s from the fifth failure in a row on, and never more than 8 s. After a wait of 4 s
 *       or more, the next may be up to 150 ms shorter. After the second failure in a row, the fetch is at the lowest
 *       rendition that exists. A segment that arrives, or a seek, resets the count of failures.
 *   <li>The player fetches whenever these rules allow it. With a working network, the next segment is appended within
 *       its transfer time (its bytes divided by the bandwidth) plus one second.
 * </ul>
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
     * @param positionMs from the beginning of the track, at least 0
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
