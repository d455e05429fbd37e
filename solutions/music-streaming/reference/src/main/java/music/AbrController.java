package music;

import dev.assay.labs.music.Abr;
import dev.assay.labs.music.AbrConfig;

/** Chooses bit rates. */
final class AbrController implements Abr {
    private final AbrConfig config;
    // BEGIN SOLUTION
    /** What a segment is worth at all, beside its quality: how much silence is to be feared. */
    private static final double WORTH = 1.0;

    private final double balance;
    // END SOLUTION

    AbrController(AbrConfig config) {
        this.config = config;
        // BEGIN SOLUTION
        double segments = (double) config.maxBufferMs() / config.segmentMs();
        this.balance = (segments - 0.5) / (quality(config.kbps().size() - 1) + WORTH);
        // END SOLUTION
    }

    @Override
    public void onDownload(long bytes, long elapsedMs) {
        require(bytes >= 0 && elapsedMs >= 0, bytes + " bytes in " + elapsedMs + " ms");
        // BEGIN SOLUTION
        // STUB: // If your policy estimates the network's throughput, update the estimate here.
        // END SOLUTION
    }

    @Override
    public int choose(long bufferedMs, int lastRendition) {
        require(
                bufferedMs >= 0
                        && lastRendition >= -1
                        && lastRendition < config.kbps().size(),
                bufferedMs + " ms, " + lastRendition);
        // BEGIN SOLUTION
        // STUB: // TODO Return the index of the bit rate for the next segment: a low one when little is buffered, and a
        // STUB: // high one when it is safe. The handout describes two policies.
        // STUB: throw new UnsupportedOperationException("AbrController.choose");
        double buffered = (double) bufferedMs / config.segmentMs();
        int best = 0;
        for (int rendition = 1; rendition < config.kbps().size(); rendition++) {
            if (score(rendition, buffered) > score(best, buffered)) {
                best = rendition;
            }
        }
        return best;
        // END SOLUTION
    }

    @Override
    public boolean abandon(int rendition, long bytesDone, long bytesTotal, long elapsedMs, long bufferedMs) {
        require(
                rendition >= 0
                        && rendition < config.kbps().size()
                        && bytesDone >= 0
                        && bytesDone <= bytesTotal
                        && bytesTotal >= 1
                        && elapsedMs >= 1
                        && bufferedMs >= 0,
                rendition + ", " + bytesDone + " of " + bytesTotal);
        // BEGIN SOLUTION
        // STUB: // TODO Return whether to replace this fetch with one at the lowest rendition. What does the listener
        // STUB: // lose if you wait, and what if you abandon? Compare your ideas with the numbers that P5 prints.
        // STUB: throw new UnsupportedOperationException("AbrController.abandon");
        if (rendition == 0) {
            return false;
        }
        double perByte = (double) elapsedMs / Math.max(1, bytesDone);
        double left = (bytesTotal - bytesDone) * perByte;
        double lowest = (double) bytesTotal * config.kbps().getFirst() / config.kbps().get(rendition) * perByte;
        return left > bufferedMs && lowest < left;
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private double quality(int rendition) {
        return Math.log((double) config.kbps().get(rendition) / config.kbps().getFirst());
    }

    /** BOLA: what a rendition is worth against what is buffered, for each of its bits. */
    private double score(int rendition, double buffered) {
        return (balance * (quality(rendition) + WORTH) - buffered) / config.kbps().get(rendition);
    }

    // END SOLUTION
    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("out of range: " + what);
        }
    }
}
