package filestorage;

import dev.assay.kit.port.PortException;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.DataPlane;
import dev.assay.labs.filestorage.Digest;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.Uploader;

/** Uploads the chunks of a file that the store does not have yet. */
final class ChunkUploader implements Uploader {
    private static final int TRIES = 3;

    private final DataPlane data;
    private final Chunker chunker;
    private final Digest digest;

    ChunkUploader(DataPlane data, Chunker chunker, Digest digest) {
        this.data = data;
        this.chunker = chunker;
        this.digest = digest;
    }

    @Override
    public Manifest upload(String uploadId, byte[] content) {
        if (uploadId == null || content == null) {
            throw new IllegalArgumentException("an upload needs an id and a content");
        }
        // TODO Cut and hash the content, ask which chunks are missing, send each of those once, and return the
        // manifest. Make up to three attempts at each port call.
        throw new UnsupportedOperationException("ChunkUploader.upload");
    }
}
