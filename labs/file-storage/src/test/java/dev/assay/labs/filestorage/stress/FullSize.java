package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import org.junit.jupiter.api.Test;

/** One run of each component with the standard settings, in which the stated limits are reached together. */
@Part(id = Part.STRESS, title = "Stress")
final class FullSize {
    static final String RULE = "full size";
    /** The most chunks that the contract names for one file. */
    static final int MAX_CHUNKS = 12_288;

    static final int MAX_CHUNK_BYTES = 1 << 30;
    private static final int MAX_PATH_LENGTH = 150;

    @Test
    @Check(
            id = "X22",
            title = "Chunkers cut a file of over 4 MiB",
            hint = "Look for a buffer or an array of cuts with a fixed size.",
            hintFor = FullSize.RULE)
    void chunkers(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeTransfers.checkChunkers(solution, schedule));
    }

    @Test
    @Check(id = "X23", title = "A plan for terabytes in 12,288 chunks, many of which have moved")
    void planner(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeTransfers.checkPlanner(solution, schedule));
    }

    @Test
    @Check(
            id = "X24",
            title = "An upload of 12,288 chunks of very different sizes",
            hint =
                    "If you work in batches, handle every batch, including the last one. If one fails, repeat only that one.",
            hintFor = FullSize.RULE)
    void uploader(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeTransfers.checkUploader(solution, schedule));
    }

    @Test
    @Check(
            id = "X25",
            title = "A service with a long history, huge files and a quota of 2^50 bytes",
            hint = "Handle every chunk of a long list, and keep sizes, versions and journal numbers in a long.",
            hintFor = FullSize.RULE)
    void service(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeService.check(solution, schedule));
    }

    @Test
    @Check(
            id = "X26",
            title = "Two devices synchronise over 500 files and one of over 4,000 chunks",
            hint = "One call of syncOnce() must handle every changed file, and every chunk of each.",
            hintFor = FullSize.RULE)
    void engine(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeDevices.checkEngine(solution, schedule));
    }

    @Test
    @Check(
            id = "X27",
            title = "An agent meets over 1,000 events and hours of failures",
            hint = "Look for a counter or a doubling pause that overflows.",
            hintFor = FullSize.RULE)
    void agent(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeDevices.checkAgent(solution, schedule));
    }

    @Test
    @Check(id = "X28", title = "A collection among over 10,000 files in many namespaces")
    void collector(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> LargeCollection.check(solution, schedule));
    }

    /** A path that is unique for its number. Its length is drawn, and is the greatest in one of eight draws. */
    static String path(RandomStream random, int number) {
        String name = "f" + number;
        return "folder/".repeat(22).substring(0, Draw.scaled(random, 0, MAX_PATH_LENGTH - name.length())) + name;
    }

    /** A hash that is unique for its number. */
    static String hash(int number) {
        return Cloud.DIGEST.sha256(Cloud.bytes("chunk " + number));
    }
}
