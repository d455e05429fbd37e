package dev.assay.labs.filestorage;

/**
 * The capacity questions of the handout. Counts and sizes are at least 1.
 *
 * <p>An answer is correct if it is the true value, or that value rounded to one or two significant digits. Do not round
 * where a question says "Exact".
 */
public interface Estimates {
    /** The total size of all files, in bytes. */
    double totalBytes(long users, long filesPerUser, long bytesPerFile);

    /** The average number of edits per second. A day has 86,400 s. */
    double metadataWritesPerSecond(long dailyUsers, long editsPerUserAndDay);

    /** The size of an object with {@code maxParts} parts of {@code partBytes} each. */
    long maxObjectBytes(long partBytes, int maxParts);

    /** The smallest part size for which the object fits into {@code maxParts} parts. Exact. */
    long minPartBytes(long objectBytes, int maxParts);

    /**
     * The expected length of the chunk that contains a uniformly random byte, if each chunk has {@code min} bytes plus
     * an exponentially distributed rest.
     *
     * @param averageRest the mean of the rest
     */
    double expectedChunkHitByEdit(double min, double averageRest);

    /** The size of an index with one entry per chunk, in bytes. */
    double chunkIndexBytes(double totalBytes, double averageChunk, double entryBytes);

    /**
     * The decimal logarithm of the probability that any two chunks have the same hash, assuming that all chunks are
     * different.
     */
    double log10CollisionProbability(double totalBytes, double averageChunk, int hashBits);
}
