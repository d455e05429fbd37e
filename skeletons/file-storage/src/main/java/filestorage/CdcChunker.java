package filestorage;

import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.Gear;

/** Cuts based on a rolling hash of the last bytes, so the same bytes are cut the same way at any offset. */
final class CdcChunker implements Chunker {
    private final CdcParams params;

    CdcChunker(CdcParams params) {
        if (params == null) {
            throw new IllegalArgumentException("no parameters");
        }
        this.params = params;
    }

    @Override
    public int[] cuts(byte[] data) {
        // TODO Return the end offset of each chunk. Skip the first min bytes of a chunk, then update a rolling
        // hash with each byte (see Gear). Cut when the hash matches, or at max bytes.
        throw new UnsupportedOperationException("CdcChunker.cuts");
    }
}
