package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.DataPlane;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Cuts;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Plans;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The runs of {@link FullSize} for the chunkers, the planner and the uploader. */
final class LargeTransfers {
    private static final CdcParams STANDARD = new CdcParams(2 << 10, 8 << 10, 64 << 10);
    private static final PartLimits S3 = new PartLimits(5 << 20, 5L << 30, 10_000);
    private static final int SHARED_BYTES = 450_000;

    private LargeTransfers() {}

    static void checkChunkers(FileStorageSolution solution, Schedule schedule) {
        RandomStream random = schedule.fixedStream("file");
        byte[] data = Cuts.random(random, (4 << 20) + Draw.scaled(random, 100_000, 300_000));
        Arrays.fill(data, 1 << 20, (1 << 20) + Draw.scaled(random, 1, 1 << 19), (byte) 0);
        for (int size : List.of(Draw.scaled(random, 32, 64), Draw.scaled(random, 64, data.length), 4 << 20)) {
            int[] cuts = Cuts.cuts(solution.fixedChunker(size), data);
            Cuts.partition("a file of " + data.length + " bytes", cuts, data.length, size, size);
        }
        Chunker chunker = solution.contentChunker(STANDARD);
        int[] cuts = Cuts.cuts(chunker, data);
        Cuts.contentPartition("a file of " + data.length + " bytes", cuts, data.length, STANDARD);

        int start = data.length - SHARED_BYTES;
        int[] cutsOfEnd = Cuts.cuts(chunker, Arrays.copyOfRange(data, start, data.length));
        long shared = Arrays.stream(cutsOfEnd)
                .filter(cut -> Arrays.binarySearch(cuts, start + cut) >= 0)
                .count();
        Require.that(
                FullSize.RULE,
                2 * shared >= cutsOfEnd.length,
                "The end of a large file was cut in other places than the same bytes as a file of their own.",
                "The last 450,000 of " + data.length + " bytes have " + cutsOfEnd.length
                        + " cuts as a file of their own, but only " + shared + " of those in the large file.");
    }

    /** The new file has at most 3,000 runs of new or moved chunks, so that an exact plan fits into 10,000 parts. */
    static void checkPlanner(FileStorageSolution solution, Schedule schedule) {
        RandomStream random = schedule.fixedStream("files");
        int size = Draw.scaled(random, 5 << 20, FullSize.MAX_CHUNK_BYTES);
        for (int chunkBytes : List.of(size, FullSize.MAX_CHUNK_BYTES)) {
            List<FileChunk> before = IntStream.range(0, FullSize.MAX_CHUNKS)
                    .mapToObj(i -> new FileChunk("old" + i, chunkBytes))
                    .toList();
            List<FileChunk> after = new ArrayList<>();
            while (after.size() < FullSize.MAX_CHUNKS - 1) {
                int run = Math.min(Draw.scaled(random, 5, 1_100), FullSize.MAX_CHUNKS - 1 - after.size());
                int from = random.nextInt(before.size() - run + 1);
                boolean isNew = random.chance(300);
                for (int i = 0; i < run; i++) {
                    after.add(isNew ? new FileChunk("new" + after.size(), chunkBytes) : before.get(from + i));
                }
            }
            after.add(new FileChunk("last", Draw.scaled(random, 1, chunkBytes)));
            Plans.exact(solution, before, after, S3);
        }
    }

    /** Some chunks are stored already, and the last thousands repeat earlier ones. */
    static void checkUploader(FileStorageSolution solution, Schedule schedule) {
        RandomStream random = schedule.fixedStream("content");
        int count = schedule.size("chunks", FullSize.MAX_CHUNKS);
        List<String> chunks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            boolean isRepeated = i > 10_100 && i < count - 1;
            int padding = i == 1 ? (4 << 20) + 1 : Draw.scaled(random, 0, 100);
            chunks.add(isRepeated ? Draw.from(random, chunks.subList(2, i)) : i + ".".repeat(padding));
        }
        Manifest expected = Office.manifest(chunks);
        int[] cuts = expected.chunks().stream().mapToInt(FileChunk::length).toArray();
        for (int i = 1; i < count; i++) {
            cuts[i] += cuts[i - 1];
        }
        ChunkStore store = new ChunkStore();
        expected.chunks().stream().filter(_ -> random.chance(100)).forEach(chunk -> store.hashes.add(chunk.hash()));

        Manifest actual = solution.uploader(store, _ -> cuts.clone(), Cloud.DIGEST)
                .upload("upload", Cloud.bytes(String.join("", chunks)));
        Require.that(
                FullSize.RULE,
                expected.equals(actual),
                "For a file with thousands of chunks, upload() did not return the manifest of its content.");
        for (int i = 0; i < count; i++) {
            Require.that(
                    FullSize.RULE,
                    store.hashes.contains(expected.chunks().get(i).hash()),
                    "upload() returned although a chunk of a file with thousands of chunks was not stored.",
                    "upload() returned although chunk " + i + " of " + count + " was not stored.");
        }
        Require.matches(
                FullSize.RULE,
                "For a file with thousands of chunks, upload() sent chunks that were already stored.",
                "The number of chunks that were sent although they were stored",
                0,
                store.needlessPuts);
    }

    /** A chunk store that keeps only hashes. If an uploader asks in batches, the second and the tenth call fail. */
    private static final class ChunkStore implements DataPlane {
        private final Set<String> hashes = new HashSet<>();
        private int needlessPuts;
        private int questions;

        @Override
        public Set<String> missing(String uploadId, List<String> wanted) {
            if (++questions == 2 || questions == 10) {
                throw new Unavailable("missing");
            }
            Set<String> absent = new HashSet<>(PlainData.copy(String.class, wanted));
            absent.removeIf(hashes::contains);
            return PlainData.copy(absent);
        }

        @Override
        public void putChunk(String uploadId, String hash, byte[] data) {
            if (!Cloud.DIGEST.sha256(data).equals(hash)) {
                throw new IllegalArgumentException("the chunk's bytes do not have the hash " + hash);
            }
            needlessPuts += hashes.add(hash) ? 0 : 1;
        }

        @Override
        public Optional<byte[]> getChunk(String hash) {
            throw Violation.of("upload", "upload() downloaded a chunk. It must ask missing() which chunks are stored.");
        }
    }
}
