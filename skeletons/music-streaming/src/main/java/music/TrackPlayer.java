package music;

import dev.assay.labs.music.Abr;
import dev.assay.labs.music.AbrConfig;
import dev.assay.labs.music.FetchError;
import dev.assay.labs.music.Player;
import dev.assay.labs.music.PlayerContext;
import dev.assay.labs.music.SegmentData;

/** Plays one track. */
final class TrackPlayer implements Player {
    private static final long ASK_EVERY_MS = 500;
    private static final long LONGEST_WAIT_MS = 8_000;
    private static final long NONE = -1;

    private final PlayerContext ctx;
    private final Abr abr;
    private final AbrConfig config;

    TrackPlayer(PlayerContext context, Abr abr, AbrConfig config) {
        this.ctx = context;
        this.abr = abr;
        this.config = config;
    }

    @Override
    public void onPlay() {
        // TODO Start fetching segment 0 at the rendition that abr.choose returns.
        throw new UnsupportedOperationException("TrackPlayer.onPlay");
    }

    @Override
    public void onFetched(long fetchId, SegmentData data) {
        // TODO Ignore the response unless it belongs to the current fetch. Otherwise call abr.onDownload,
        // append the segment, and fetch the next one as soon as the buffer has room for it.
        throw new UnsupportedOperationException("TrackPlayer.onFetched");
    }

    @Override
    public void onFetchFailed(long fetchId, FetchError error) {
        // TODO Ignore the failure unless it belongs to the current fetch. After NOT_FOUND, try another
        // rendition, or call ctx.fail if none is left. After any other error, set a timer and retry.
        throw new UnsupportedOperationException("TrackPlayer.onFetchFailed");
    }

    @Override
    public void onSeek(long positionMs) {
        if (positionMs < 0) {
            throw new IllegalArgumentException("a position of " + positionMs + " ms");
        }
        // TODO Cancel the fetch in flight, flush the buffer, and reset the failures and any wait. Fetch the
        // segment that contains the position, unless there is none or you have called ctx.fail.
        throw new UnsupportedOperationException("TrackPlayer.onSeek");
    }

    @Override
    public void onPause() {
        // Buffering continues during a pause, so your player may need nothing here.
    }

    @Override
    public void onResume() {
        // The buffer drains again from now on. If your player stopped checking for room, check here.
    }

    @Override
    public void onTimer(int tag) {
        // TODO Ignore a timer that is out of date. Otherwise act on it: fetch after a wait, or ask abr.abandon
        // about the fetch in flight. Never abandon the replacement of an abandoned fetch.
        throw new UnsupportedOperationException("TrackPlayer.onTimer");
    }
}
