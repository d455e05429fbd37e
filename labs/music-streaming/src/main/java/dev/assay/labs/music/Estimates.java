package dev.assay.labs.music;

import java.util.List;

/**
 * The handout's capacity estimates, as formulas. 1 kbps is 1,000 bits a second; a byte has 8 bits.
 *
 * <p>An answer is correct if it is within 0.5 % of the true value, or if it is that value rounded to one or two
 * significant digits.
 */
public interface Estimates {
    /** Bytes of all songs, if each is stored {@code replicas} times. */
    double replicatedBytes(double songs, double bytesPerSong, int replicas);

    /**
     * Bytes of all songs in all bit rates, stored once.
     *
     * @param bytesPerSong bytes of a song at one bit rate
     * @param storedKbps that bit rate
     * @param kbps all bit rates
     */
    double allRenditionsBytes(double songs, double bytesPerSong, int storedKbps, List<Integer> kbps);

    /** How many seconds the given bytes play at a bit rate. */
    double songSeconds(double bytes, int kbps);

    /** Segments of all songs in all renditions. A song's last segment may be short. */
    double objects(double songs, double seconds, double segmentSeconds, int renditions);

    /** Bits a second that leave the system while {@code streams} listeners listen at the same time. */
    double egressBps(double streams, int kbps);

    /** Bits a second that leave the origin if the edges serve the fraction {@code hitRatio} of the bytes. */
    double originBps(double streams, int kbps, double hitRatio);

    /**
     * The fraction of requests that go to the most popular songs, if the song of rank r is requested 1/r times as often
     * as the first.
     *
     * @param catalogue how many songs there are, up to 30,000,000
     * @param cached how many of the most popular songs are counted
     */
    double zipfHitRatio(long catalogue, long cached);

    /**
     * Milliseconds from pressing play until the first segment has arrived. Master playlist, media playlist and segment
     * are requested one after the other. Each takes a round trip, and only the segment takes time to transfer.
     *
     * @param kbps the speed of the link in kbit/s
     */
    double startupMs(double rttMs, double firstSegmentBytes, int kbps);
}
