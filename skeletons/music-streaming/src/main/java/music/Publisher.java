package music;

import dev.assay.kit.port.Blobs;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Store;
import dev.assay.labs.music.AudioFormat;
import dev.assay.labs.music.BadSourceException;
import dev.assay.labs.music.EncodedTrack;
import dev.assay.labs.music.Encoder;
import dev.assay.labs.music.HlsWriter;
import dev.assay.labs.music.PublishWorker;
import dev.assay.labs.music.Segment;
import dev.assay.labs.music.SongRow;
import dev.assay.labs.music.SongStatus;
import dev.assay.labs.music.Tables;
import dev.assay.labs.music.TranscodeJob;
import dev.assay.labs.music.Variant;
import java.util.List;

/** Publishes revisions of songs. */
final class Publisher implements PublishWorker {
    private static final String CODECS = "mp4a.40.2";

    private final Blobs blobs;
    private final Store catalog;
    private final Encoder encoder;
    private final HlsWriter writer;
    private final List<Integer> kbps;
    private final AudioFormat format;

    Publisher(Blobs blobs, Store catalog, Encoder encoder, HlsWriter writer, List<Integer> kbps, AudioFormat format) {
        this.blobs = blobs;
        this.catalog = catalog;
        this.encoder = encoder;
        this.writer = writer;
        this.kbps = kbps;
        this.format = format;
    }

    @Override
    public void handle(TranscodeJob job) {
        if (job == null) {
            throw new IllegalArgumentException("a job is null");
        }
        // TODO Unless the job is out of date, encode the source at each bit rate, store all segments and playlists,
        // and only then update the song's row with compare-and-set. A missing or bad source makes the song FAILED
        // only if this revision is the latest and not ready. What if a newer one was uploaded or published meanwhile?
        throw new UnsupportedOperationException("Publisher.handle");
    }
}
