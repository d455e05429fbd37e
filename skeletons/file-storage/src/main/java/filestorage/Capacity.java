package filestorage;

import dev.assay.labs.filestorage.Estimates;

/** Answers the capacity questions of the handout. */
final class Capacity implements Estimates {
    @Override
    public double totalBytes(long users, long filesPerUser, long bytesPerFile) {
        // TODO Return the total size of all files. The product may not fit in a long.
        throw new UnsupportedOperationException("Capacity.totalBytes");
    }

    @Override
    public double metadataWritesPerSecond(long dailyUsers, long editsPerUserAndDay) {
        // TODO Return the average number of edits per second.
        throw new UnsupportedOperationException("Capacity.metadataWritesPerSecond");
    }

    @Override
    public long maxObjectBytes(long partBytes, int maxParts) {
        // TODO Return the size of an object that has maxParts parts of partBytes each.
        throw new UnsupportedOperationException("Capacity.maxObjectBytes");
    }

    @Override
    public long minPartBytes(long objectBytes, int maxParts) {
        // TODO Return the smallest part size for which the object fits into maxParts parts.
        throw new UnsupportedOperationException("Capacity.minPartBytes");
    }

    @Override
    public double expectedChunkHitByEdit(double min, double averageRest) {
        // TODO Return the expected length of the chunk that contains a random byte. A chunk is hit with a
        // probability that is proportional to its length.
        throw new UnsupportedOperationException("Capacity.expectedChunkHitByEdit");
    }

    @Override
    public double chunkIndexBytes(double totalBytes, double averageChunk, double entryBytes) {
        // TODO Return the size of an index that has one entry per chunk.
        throw new UnsupportedOperationException("Capacity.chunkIndexBytes");
    }

    @Override
    public double log10CollisionProbability(double totalBytes, double averageChunk, int hashBits) {
        // TODO Apply the birthday approximation to the number of chunks. Compute with logarithms, because the
        // probability can be too small for a double.
        throw new UnsupportedOperationException("Capacity.log10CollisionProbability");
    }
}
