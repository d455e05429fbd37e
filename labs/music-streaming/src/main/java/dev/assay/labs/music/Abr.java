package dev.assay.labs.music;

/**
 * Chooses bit rates for one listener ("adaptive bit rate"). It is judged by what the listener hears: high bit rates,
 * few changes, no silence. A rendition is an index into {@link AbrConfig#kbps}.
 *
 * <p>Quality is a sum over the segments of a track. A segment adds ln(its bit rate / the lowest bit rate). A change of
 * bit rate subtracts half the difference of those two values, and each second of silence subtracts 3.
 *
 * <p>The targets apply to 64, 128 and 320 kbit/s on the testbed's eight kinds of networks. Silence, summed over the
 * kinds, is at most 22 s, and quality is at least 0.55 of what a policy with perfect foresight achieves. For full
 * points, the targets are 13 s and 0.73. When the network collapses after 10, 25 or 50 % of a segment, a silence lasts
 * at most 4 s. The silence target of 22 s counts only with a quality of at least 0.1. The methods must also work for
 * other bit rates, including a single one.
 */
public interface Abr {
    /**
     * Reports a fetch that has ended or was abandoned.
     *
     * @param bytes how many bytes arrived, at least 0
     * @param elapsedMs how long it took, at least 0
     * @throws IllegalArgumentException if a number is negative
     */
    void onDownload(long bytes, long elapsedMs);

    /**
     * Chooses the rendition of the next segment.
     *
     * @param bufferedMs how much is buffered, at least 0
     * @param lastRendition of the segment that was appended last, even if a seek has followed; -1 if there is none
     * @throws IllegalArgumentException if the buffer is negative or there is no such rendition
     */
    int choose(long bufferedMs, int lastRendition);

    /**
     * Whether to abandon the fetch in flight and fetch the segment again at the lowest rendition. The replacement fetch
     * is never abandoned. This is asked every 500 ms during a fetch, starting 500 ms after the fetch began.
     *
     * @param rendition of the fetch
     * @param bytesDone how many bytes have arrived, 0 to bytesTotal
     * @param bytesTotal how many there are, at least 1
     * @param elapsedMs since the fetch began, at least 1
     * @param bufferedMs how much is buffered now, at least 0
     * @throws IllegalArgumentException if a number is out of its range
     */
    boolean abandon(int rendition, long bytesDone, long bytesTotal, long elapsedMs, long bufferedMs);
}
