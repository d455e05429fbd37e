package filestorage;

import dev.assay.labs.filestorage.Estimates;

/** Answers the capacity questions of the handout. */
final class Capacity implements Estimates {
    @Override
    public double totalBytes(long users, long filesPerUser, long bytesPerFile) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the total size of all files. The product may not fit in a long.
        // STUB: throw new UnsupportedOperationException("Capacity.totalBytes");
        return (double) users * filesPerUser * bytesPerFile;
        // END SOLUTION
    }

    @Override
    public double metadataWritesPerSecond(long dailyUsers, long editsPerUserAndDay) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the average number of edits per second.
        // STUB: throw new UnsupportedOperationException("Capacity.metadataWritesPerSecond");
        return (double) dailyUsers * editsPerUserAndDay / 86_400;
        // END SOLUTION
    }

    @Override
    public long maxObjectBytes(long partBytes, int maxParts) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the size of an object that has maxParts parts of partBytes each.
        // STUB: throw new UnsupportedOperationException("Capacity.maxObjectBytes");
        return Math.multiplyExact(partBytes, (long) maxParts);
        // END SOLUTION
    }

    @Override
    public long minPartBytes(long objectBytes, int maxParts) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the smallest part size for which the object fits into maxParts parts.
        // STUB: throw new UnsupportedOperationException("Capacity.minPartBytes");
        return Math.ceilDiv(objectBytes, (long) maxParts);
        // END SOLUTION
    }

    @Override
    public double expectedChunkHitByEdit(double min, double averageRest) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the expected length of the chunk that contains a random byte. A chunk is hit with a
        // STUB: // probability that is proportional to its length.
        // STUB: throw new UnsupportedOperationException("Capacity.expectedChunkHitByEdit");
        double mean = min + averageRest;
        double meanOfSquares = min * min + 2 * min * averageRest + 2 * averageRest * averageRest;
        return meanOfSquares / mean;
        // END SOLUTION
    }

    @Override
    public double chunkIndexBytes(double totalBytes, double averageChunk, double entryBytes) {
        // BEGIN SOLUTION
        // STUB: // TODO Return the size of an index that has one entry per chunk.
        // STUB: throw new UnsupportedOperationException("Capacity.chunkIndexBytes");
        return totalBytes / averageChunk * entryBytes;
        // END SOLUTION
    }

    @Override
    public double log10CollisionProbability(double totalBytes, double averageChunk, int hashBits) {
        // BEGIN SOLUTION
        // STUB: // TODO Apply the birthday approximation to the number of chunks. Compute with logarithms, because the
        // STUB: // probability can be too small for a double.
        // STUB: throw new UnsupportedOperationException("Capacity.log10CollisionProbability");
        return 2 * Math.log10(totalBytes / averageChunk) - (hashBits + 1) * Math.log10(2);
        // END SOLUTION
    }
}
