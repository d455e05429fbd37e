package filestorage;

import dev.assay.kit.port.BlobInfo;
import dev.assay.kit.port.Blobs;
import dev.assay.kit.port.Check;
import dev.assay.kit.port.Keys;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Store;
import dev.assay.kit.port.Table;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.GarbageCollector;
import dev.assay.labs.filestorage.GcConfig;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;

/**
 * Aborts old uploads, lists the chunks, and finds out which are in use. Then it deletes the chunks that are unused, old
 * and unchanged since the listing. This order makes it safe. An old chunk cannot belong to an open upload, because
 * uploads of that age were aborted before the listing. An upload that committed before it could be aborted is seen when
 * the files are read.
 */
final class Sweeper implements GarbageCollector {
    private static final int PAGE = 100;

    private final Store meta;
    private final Blobs chunks;
    private final Time time;
    private final GcConfig config;

    Sweeper(Store meta, Blobs chunks, Time time, GcConfig config) {
        this.meta = meta;
        this.chunks = chunks;
        this.time = time;
        this.config = config;
    }

    @Override
    public void collect() {
        // TODO Abort the old uploads, list the old chunks, and read which chunks the files use. Then delete
        // each old, unused chunk, unless it has been touched since you listed it.
        throw new UnsupportedOperationException("Sweeper.collect");
    }
}
