package filestorage;

import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.Gear;

/** Cuts based on a rolling hash of the last bytes, so the same bytes are cut the same way at any offset. */
final class CdcChunker implements Chunker {
    private final CdcParams params;

    CdcChunker(CdcParams params) {
        // TODO What if the parameters are null?
        this.params = params;
    }

    @Override
    public int[] cuts(byte[] data) {
        // TODO Where does a chunk end, if only the nearby bytes may decide?
        throw new UnsupportedOperationException("CdcChunker.cuts");
    }
}
