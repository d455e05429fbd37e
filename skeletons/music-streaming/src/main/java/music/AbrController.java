package music;

import dev.assay.labs.music.Abr;
import dev.assay.labs.music.AbrConfig;

/** Chooses bit rates. */
final class AbrController implements Abr {
    private final AbrConfig config;

    AbrController(AbrConfig config) {
        this.config = config;
    }

    @Override
    public void onDownload(long bytes, long elapsedMs) {
        require(bytes >= 0 && elapsedMs >= 0, bytes + " bytes in " + elapsedMs + " ms");
        // If your policy estimates the network's throughput, update the estimate here.
    }

    @Override
    public int choose(long bufferedMs, int lastRendition) {
        require(
                bufferedMs >= 0
                        && lastRendition >= -1
                        && lastRendition < config.kbps().size(),
                bufferedMs + " ms, " + lastRendition);
        // TODO Return the index of the bit rate for the next segment: a low one when little is buffered, and a
        // high one when it is safe. The handout describes two policies.
        throw new UnsupportedOperationException("AbrController.choose");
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
        // TODO Return whether to replace this fetch with one at the lowest rendition. What does the listener
        // lose if you wait, and what if you abandon? Compare your ideas with the numbers that P5 prints.
        throw new UnsupportedOperationException("AbrController.abandon");
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("out of range: " + what);
        }
    }
}
