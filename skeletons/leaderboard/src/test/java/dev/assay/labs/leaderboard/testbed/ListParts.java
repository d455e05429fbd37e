package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Unwritten;
import dev.assay.labs.leaderboard.Parts;
import dev.assay.labs.leaderboard.RankedSet;
import dev.assay.labs.leaderboard.ScoreCodec;

/** A solution's parts, with a {@link SortedList} in place of its unwritten ranked set. */
record ListParts(Parts own) implements Parts {
    /** The given parts, unless their ranked set is unwritten. */
    static Parts unlessWritten(Parts parts) {
        return Unwritten.stops(() -> parts.rankedSet().range(0, 1)) ? new ListParts(parts) : parts;
    }

    @Override
    public RankedSet rankedSet() {
        return new SortedList();
    }

    @Override
    public ScoreCodec codec(long startMillis, long endMillis, long resolutionMillis) {
        return own.codec(startMillis, endMillis, resolutionMillis);
    }
}
