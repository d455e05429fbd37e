package dev.assay.labs.adclick;

import java.util.List;

/**
 * Adds up partitions' partial counts and finds each window's top ads. Takes {@link Tier#FINAL} rows only. It frees a
 * window's memory when it has reported the window.
 *
 * <p>Conventions: Lists are sorted by window and then by filter, and ads with equal counts by id.
 */
public interface Reducer {
    /**
     * Takes the next result of a partition. The results of one partition arrive in order, but partitions can be
     * interleaved in any way.
     *
     * @return the windows that have become complete: those whose {@code end + allowedLatenessMs} is at most the
     *     smallest of all partitions' latest progress. Each is returned once, and those without a row are left out
     * @throws IllegalArgumentException if the result is {@code null} or its partition does not exist
     */
    List<TopN> accept(Result result);
}
