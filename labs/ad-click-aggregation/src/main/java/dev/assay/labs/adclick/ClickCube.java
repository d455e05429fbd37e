package dev.assay.labs.adclick;

import java.util.List;

/**
 * Counts by minute, rolled up by hour and day, so that long ranges take few reads. All of its state is in the
 * {@link CountTable}. A range [from, to) is tiled by the fewest aligned minutes, hours and days, and a query only reads
 * those tiles.
 *
 * <p><b>Misuse</b> causes an {@link IllegalArgumentException}: an ad that is {@code null} or blank, a time that is
 * negative or not a multiple of 60,000, {@code from > to}, or a negative filter, count or n.
 *
 * <p>Conventions: Ads with equal counts are ordered by id. {@link #set} makes at most 3 gets and 3 puts, {@link #count}
 * one {@code get} per tile, and {@link #top} one {@code scan} per tile.
 */
public interface ClickCube {
    /** Sets a minute's count, which may decrease, and updates its hour and its day. */
    void set(String adId, long minuteStartMs, int filterId, long count);

    /** How many clicks an ad has in a range; 0 in an empty one. */
    long count(String adId, long fromMs, long toMs, int filterId);

    /** The ads with most clicks in a range: by count, largest first. Ads without clicks are left out. */
    List<AdCount> top(long fromMs, long toMs, int n, int filterId);
}
