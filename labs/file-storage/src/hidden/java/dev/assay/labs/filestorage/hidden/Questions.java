package dev.assay.labs.filestorage.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.filestorage.Estimates;
import dev.assay.labs.filestorage.FileStorageSolution;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Questions {
    @Test
    @Check(
            id = "Q1",
            title = "Total storage of all users",
            points = 1,
            hint = "The result may not fit in a long.",
            hintFor = "estimate")
    void bytes(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(1e16).withinPercent(1)
                .check("totalBytes", "100000000, 100, 1000000", estimates.totalBytes(100_000_000, 100, 1_000_000));
        Estimate.of(1e22).withinPercent(1).unlike(1.8647e18)
                .check("totalBytes", "10000000000L, 1000, 1000000000",
                        estimates.totalBytes(10_000_000_000L, 1_000, 1_000_000_000));
    }

    @Test
    @Check(
            id = "Q2",
            title = "Edits per second",
            points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void writes(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(1_157.4).withinPercent(1).unlike(115_740, 1e8 / 1_440)
                .check("metadataWritesPerSecond", "1000000, 100", estimates.metadataWritesPerSecond(1_000_000, 100));
        Estimate.of(0.5).withinPercent(1).unlike(0)
                .check("metadataWritesPerSecond", "8640, 5", estimates.metadataWritesPerSecond(8_640, 5));
    }

    @Test
    @Check(
            id = "Q3",
            title = "Parts and objects",
            points = 1,
            hint = "Compute with long values. The part size must be exact, so decide which way to round the"
                    + " division.",
            hintFor = "estimate")
    void parts(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(52_428_800_000.0).withinPercent(1).unlike(889_192_448)
                .check("maxObjectBytes", "5 << 20, 10000", estimates.maxObjectBytes(5 << 20, 10_000));
        Estimate.of(53_687_091_200_000.0).withinPercent(1)
                .check("maxObjectBytes", "5L << 30, 10000", estimates.maxObjectBytes(5L << 30, 10_000));
        Estimate.of(109_951_163).unlike(109_951_162)
                .check("minPartBytes", "1L << 40, 10000", estimates.minPartBytes(1L << 40, 10_000));
        Estimate.of(99).unlike(100).check("minPartBytes", "990, 10", estimates.minPartBytes(990, 10));
    }

    @Test
    @Check(
            id = "Q4",
            title = "The length of the chunk that an edit hits",
            points = 1,
            hint = "Long chunks are hit more often than short ones.",
            hintFor = "estimate")
    void struck(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(16_793.6).within(840).unlike(10_240, 20_480, 12_424.5)
                .check("expectedChunkHitByEdit", "2048, 8192", estimates.expectedChunkHitByEdit(2_048, 8_192));
        Estimate.of(2_000).within(100)
                .check("expectedChunkHitByEdit", "0, 1000", estimates.expectedChunkHitByEdit(0, 1_000));
        Estimate.of(4_097).within(205)
                .check("expectedChunkHitByEdit", "4096, 1", estimates.expectedChunkHitByEdit(4_096, 1));
    }

    @Test
    @Check(
            id = "Q5",
            title = "The index of all chunks",
            points = 1,
            hint = "The index has one entry of entryBytes bytes per chunk. Return its size in bytes.",
            hintFor = "estimate")
    void index(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(5.86e13).withinPercent(1).unlike(1e16 / 8_192)
                .check("chunkIndexBytes", "1e16, 8192, 48", estimates.chunkIndexBytes(1e16, 8_192, 48));
        Estimate.of(1.144e11).withinPercent(1)
                .check("chunkIndexBytes", "1e16, 4194304, 48", estimates.chunkIndexBytes(1e16, 4_194_304, 48));
    }

    @Test
    @Check(
            id = "Q6",
            title = "Two chunks with the same hash",
            points = 1,
            hint = "For n chunks, the probability is n squared divided by twice the number of possible hashes. Work"
                    + " with logarithms, because it can be too small for a double.",
            hintFor = "estimate")
    void collision(FileStorageSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(-53.19).within(0.05).unlike(-52.89, -65.28)
                .check("log10CollisionProbability", "1e16, 8192, 256",
                        estimates.log10CollisionProbability(1e16, 8_192, 256));
        Estimate.of(-24.29).within(0.05)
                .check("log10CollisionProbability", "1e16, 8192, 160",
                        estimates.log10CollisionProbability(1e16, 8_192, 160));
        Estimate.of(-592.6).within(0.05)
                .check("log10CollisionProbability", "1e16, 8192, 2048",
                        estimates.log10CollisionProbability(1e16, 8_192, 2_048));
    }
}
