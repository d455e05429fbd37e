package dev.assay.labs.filestorage.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Work;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.DataPlane;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.Uploader;
import dev.assay.labs.filestorage.testbed.Chunkers;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Cuts;
import dev.assay.labs.filestorage.testbed.Plans;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Examples of the rules for chunkers, plans and uploads. */
@Part(id = "P", title = "Public tests")
final class TransferTest {
    @Test
    @Check(
            id = "P13",
            title = "After a byte is inserted, the old cuts are found again",
            hint = "A cut may depend only on the bytes just before it, and not on its position or the file's length.",
            hintFor = "locality")
    void insertion(FileStorageSolution solution) {
        CdcParams params = new CdcParams(128, 512, 4_096);
        Chunker chunker = solution.contentChunker(params);
        byte[] longer = Cuts.random(Schedule.of(1).stream("data"), 50_001);
        byte[] data = Arrays.copyOfRange(longer, 1, longer.length);
        long work = Work.of(() -> chunker.cuts(data)).steps() / data.length;
        Require.that(
                "work",
                work <= 120,
                "cuts() may take at most 120 instructions per byte.",
                "cuts() may take 120 instructions per byte, but it took " + work + ". Update the hash instead of"
                        + " recomputing it.");
        int[] before = Cuts.cuts(chunker, data);
        Cuts.partition("50,000 random bytes", before, data.length, params.min(), params.max());
        int mean = data.length / before.length;
        Require.that(
                "mean",
                mean >= 256 && mean <= 1_024,
                "Chunks of random data must have between half of avg and twice avg bytes on average.",
                "With avg = 512, cuts() must make chunks of 256 to 1024 bytes on average, but they have " + mean + ".");
        long kept = Arrays.stream(Cuts.cuts(chunker, longer))
                .filter(cut -> Arrays.binarySearch(before, cut - 1) >= 0)
                .count();
        Require.that(
                "locality",
                2 * kept >= before.length,
                "After one byte was inserted at the start of a file, most of the old cuts were not found again.",
                "After one byte was inserted at the start of a file, cuts() must find most of the old " + before.length
                        + " cuts again, but it found " + kept + ".");
        Cuts.partition("empty data", Cuts.cuts(chunker, new byte[0]), 0, params.min(), params.max());
        Cuts.partition("10 bytes", Cuts.cuts(chunker, new byte[10]), 10, params.min(), params.max());
    }

    /** A file of one 10-byte chunk for each letter. */
    private static List<FileChunk> file(String letters) {
        return letters.chars()
                .mapToObj(letter -> new FileChunk(Character.toString(letter), 10))
                .toList();
    }

    private static void plans(
            FileStorageSolution solution, String before, String after, PartLimits limits, boolean copiesAll) {
        String input = "old file " + before + ", new file " + after + ", 10 bytes per letter, " + limits;
        try {
            if (copiesAll) {
                Plans.exact(solution, file(before), file(after), limits);
            } else {
                Plans.sent(Plans.plan(solution, file(before), file(after), limits), file(before), file(after), limits);
            }
        } catch (Violation violation) {
            throw violation.during("", input);
        } catch (IllegalArgumentException refusal) {
            String statement = "plan() threw IllegalArgumentException, although a plan fits the limits.";
            throw Violation.of("plan", statement, statement + " (" + input + "; " + refusal.getMessage() + ")");
        }
    }

    @Test
    @Check(id = "P14", title = "A plan stays within maxPart and maxParts")
    void limits(FileStorageSolution solution) {
        // Adjacent chunks share a part, up to maxPart.
        plans(solution, "abcde", "abcdexy", new PartLimits(10, 30, 3), true);
        // The old file has the chunk a three times, but only once in front of b.
        plans(solution, "axabya", "ab", new PartLimits(10, 30, 1), true);
        // Too few parts are allowed to copy every old chunk.
        plans(solution, "ab", "axby", new PartLimits(10, 30, 2), false);
        // The only plan splits a chunk between two parts.
        plans(solution, "a", "xyz", new PartLimits(10, 15, 2), false);
        Require.refused(
                "plan() for 30 bytes in at most 2 parts of at most 10 bytes",
                IllegalArgumentException.class,
                () -> solution.partPlanner().plan(List.of(), file("xyz"), new PartLimits(10, 10, 2)));
    }

    @Test
    @Check(id = "P15", title = "An upload skips stored chunks, and gives up after three failures")
    void givesUp(FileStorageSolution solution) {
        String stored = Cloud.DIGEST.sha256(Cloud.bytes("old!"));
        int[] attempts = new int[1];
        DataPlane down = new DataPlane() {
            @Override
            public Set<String> missing(String uploadId, List<String> hashes) {
                Set<String> missing = new TreeSet<>(hashes);
                missing.remove(stored);
                return missing;
            }

            @Override
            public void putChunk(String uploadId, String hash, byte[] data) {
                Require.that(
                        "J7",
                        !hash.equals(stored),
                        "upload() must send only the chunks that missing() reports, but it sent a stored chunk.");
                Require.that(
                        "upload",
                        ++attempts[0] <= 3,
                        "upload() must give up when putChunk() has failed three times, but it made a fourth attempt.");
                throw new Unavailable("putChunk");
            }

            @Override
            public Optional<byte[]> getChunk(String hash) {
                return Optional.empty();
            }
        };
        Uploader uploader = solution.uploader(down, Chunkers.atMost(solution, 4), Cloud.DIGEST);
        try {
            uploader.upload("u1", Cloud.bytes("old!new!"));
        } catch (Unavailable expected) {
            Require.equal("upload", "The number of putChunk() attempts before upload() gives up", 3, attempts[0]);
            return;
        }
        throw Violation.of(
                "upload", "upload() must throw the port's exception if a chunk cannot be stored, but it returned.");
    }
}
