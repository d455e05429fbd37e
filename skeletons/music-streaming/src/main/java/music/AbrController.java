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
        // TODO Do you need to track the network's throughput?
    }

    @Override
    public int choose(long bufferedMs, int lastRendition) {
        // TODO Will you decide by past throughput, by the buffer level, or by both?
        throw new UnsupportedOperationException("AbrController.choose");
    }

    @Override
    public boolean abandon(int rendition, long bytesDone, long bytesTotal, long elapsedMs, long bufferedMs) {
        // TODO When will this segment arrive? When would the lowest rendition arrive instead?
        throw new UnsupportedOperationException("AbrController.abandon");
    }
}
