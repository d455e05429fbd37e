package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Unwritten;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.FileStorageSolution;
import java.util.stream.IntStream;

/** The chunkers that tests give to an uploader: the solution's fixed chunker, or a stand-in while that is unwritten. */
public final class Chunkers {
    private Chunkers() {}

    /** Chunks of at most {@code sizeBytes}. The stand-in divides a file evenly, so its sizes are not fixed. */
    public static Chunker atMost(FileStorageSolution solution, int sizeBytes) {
        return fixedOr(solution, sizeBytes, data -> {
            int count = Math.ceilDiv(data.length, sizeBytes);
            return IntStream.rangeClosed(1, count)
                    .map(i -> (int) ((long) data.length * i / count))
                    .toArray();
        });
    }

    /** The solution's fixed chunker, or the given stand-in if it is unwritten. */
    public static Chunker fixedOr(FileStorageSolution solution, int sizeBytes, Chunker standIn) {
        return Unwritten.stops(() -> solution.fixedChunker(sizeBytes).cuts(new byte[1]))
                ? standIn
                : solution.fixedChunker(sizeBytes);
    }
}
