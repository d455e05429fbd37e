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
        // BEGIN SOLUTION
        // STUB: // TODO Return the end offset of each chunk. Only the last chunk may be shorter than size.
        // STUB: throw new UnsupportedOperationException("FixedChunker.cuts");
        int[] cuts = new int[(int) (((long) data.length + size - 1) / size)];
        for (int i = 0; i < cuts.length; i++) {
            cuts[i] = (int) Math.min((i + 1L) * size, data.length);
        }
        return cuts;
        // END SOLUTION
    }
}
