package filestorage;

import dev.assay.labs.filestorage.Chunker;

/** Cuts chunks of a fixed size. */
final class FixedChunker implements Chunker {
    private final int size;

    FixedChunker(int size) {
        if (size < 1) {
            throw new IllegalArgumentException("chunks of " + size + " bytes");
        }
        this.size = size;
    }

    @Override
    public int[] cuts(byte[] data) {
        // TODO Return the end offset of each chunk. Only the last chunk may be shorter than size.
        throw new UnsupportedOperationException("FixedChunker.cuts");
    }
}
