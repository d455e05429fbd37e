package leaderboard;

import dev.assay.labs.leaderboard.ScoreCodec;

/** Packs a score and the time at which it was reached into one double. The argument checks are already written. */
final class PackedScore implements ScoreCodec {
    private static final int EXACT_BITS = 53;

    private final long start;
    private final long end;
    private final long resolution;
    /** The number of ticks in the period. The last one may be shorter than the others. */
    private final long ticks;
    // BEGIN SOLUTION
    private final int timeBits;
    // END SOLUTION

    PackedScore(long startMillis, long endMillis, long resolutionMillis) {
        this.start = startMillis;
        this.end = endMillis;
        this.resolution = resolutionMillis;
        long span = endMillis - startMillis;
        if (startMillis >= endMillis || span < 0 || resolutionMillis < 1) {
            throw new IllegalArgumentException(
                    "invalid period from " + startMillis + " to " + endMillis + " in ticks of " + resolutionMillis);
        }
        this.ticks = Math.ceilDiv(span, resolutionMillis);
        if (ticks > 1L << EXACT_BITS - 1) {
            throw new IllegalArgumentException(ticks + " ticks leave no bit for the score");
        }
        // BEGIN SOLUTION
        this.timeBits = Long.SIZE - Long.numberOfLeadingZeros(ticks - 1);
        // END SOLUTION
    }

    @Override
    public long maxScore() {
        // BEGIN SOLUTION
        // STUB: // TODO Work out how many bits the number ticks - 1 has, and return the largest score that fits into
        // STUB: // the rest of the 53 bits.
        // STUB: throw new UnsupportedOperationException("PackedScore.maxScore");
        return (1L << EXACT_BITS - timeBits) - 1;
        // END SOLUTION
    }

    @Override
    public double pack(long score, long reachedAtMillis) {
        if (score < 0 || score > maxScore() || reachedAtMillis < start || reachedAtMillis >= end) {
            throw new IllegalArgumentException("cannot pack the score " + score + " at " + reachedAtMillis
                    + ": scores are 0 to " + maxScore() + ", and the period is [" + start + ", " + end + ")");
        }
        // BEGIN SOLUTION
        // STUB: // TODO Put the score into the upper bits and the time into the lower bits, so that an earlier tick
        // STUB: // gives a larger number.
        // STUB: throw new UnsupportedOperationException("PackedScore.pack");
        long tick = (reachedAtMillis - start) / resolution;
        return score << timeBits | ticks - 1 - tick;
        // END SOLUTION
    }

    @Override
    public long score(double packed) {
        long bits = whole(packed);
        // BEGIN SOLUTION
        // STUB: // TODO Return the score that pack() put into these bits.
        // STUB: throw new UnsupportedOperationException("PackedScore.score");
        return bits >>> timeBits;
        // END SOLUTION
    }

    @Override
    public long reachedAt(double packed) {
        long bits = whole(packed);
        // BEGIN SOLUTION
        // STUB: // TODO Recover the number of the tick from these bits, and return startOfTick(tick), which also
        // STUB: // refuses a tick outside the period.
        // STUB: throw new UnsupportedOperationException("PackedScore.reachedAt");
        long tick = ticks - 1 - (bits & (1L << timeBits) - 1);
        return startOfTick(tick);
        // END SOLUTION
    }

    /** The time at which a tick starts. Ticks are numbered from 0, and one that is not in the period is refused. */
    private long startOfTick(long tick) {
        if (tick < 0 || tick >= ticks) {
            throw new IllegalArgumentException("tick " + tick + " is not among the period's " + ticks + " ticks");
        }
        return start + tick * resolution;
    }

    /** A packed number as a long. Anything but a whole number from 0 to 2^53 - 1 is refused. */
    private static long whole(double packed) {
        long whole = (long) packed;
        if (whole != packed || whole < 0 || whole >= 1L << EXACT_BITS) {
            throw new IllegalArgumentException(packed + " is not a whole number from 0 to 2^53 - 1");
        }
        return whole;
    }
}
