package dev.assay.labs.leaderboard;

import dev.assay.kit.SameProcess;

/** Creates the components that a service can use. */
@SameProcess
public interface Parts {
    /** A new ranked set, without members. */
    RankedSet rankedSet();

    /**
     * A codec.
     *
     * @param startMillis the period's start
     * @param endMillis the period's end, exclusive
     * @param resolutionMillis how long a tick is
     * @throws IllegalArgumentException if the period is empty or ends before it starts, a resolution is less than 1, or
     *     the times leave no bit for the score
     */
    ScoreCodec codec(long startMillis, long endMillis, long resolutionMillis);
}
