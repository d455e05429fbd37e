package dev.assay.labs.music.open;

import dev.assay.labs.music.Abr;

/**
 * A policy for testing a player without your own policy.
 *
 * @param rendition what it always chooses
 * @param abandons whether it abandons every fetch that it is asked about
 */
record FixedAbr(int rendition, boolean abandons) implements Abr {
    @Override
    public void onDownload(long bytes, long elapsedMs) {}

    @Override
    public int choose(long bufferedMs, int lastRendition) {
        return rendition;
    }

    @Override
    public boolean abandon(int current, long bytesDone, long bytesTotal, long elapsedMs, long bufferedMs) {
        return abandons;
    }
}
