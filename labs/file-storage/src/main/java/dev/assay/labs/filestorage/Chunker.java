package dev.assay.labs.filestorage;

/** Cuts a file into chunks. The same bytes are always cut in the same places, whatever was cut before. */
public interface Chunker {
    /**
     * Returns the end offset of each chunk.
     *
     * @return ascending offsets; the last is the length of the data; empty for empty data
     * @throws RuntimeException if the array is null
     */
    int[] cuts(byte[] data);
}
