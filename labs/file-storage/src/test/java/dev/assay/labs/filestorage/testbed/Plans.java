package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.filestorage.CopyPart;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.PartOp;
import dev.assay.labs.filestorage.UploadPart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The rules for plans of uploads in parts. */
public final class Plans {
    private Plans() {}

    /** The solution's plan. */
    public static List<PartOp> plan(
            FileStorageSolution solution, List<FileChunk> before, List<FileChunk> after, PartLimits limits) {
        return Returned.list(
                "A plan", PartOp.class, solution.partPlanner().plan(List.copyOf(before), List.copyOf(after), limits));
    }

    /** Requires a valid plan that sends only the chunks that the old file does not have. */
    public static void exact(
            FileStorageSolution solution, List<FileChunk> before, List<FileChunk> after, PartLimits limits) {
        Set<String> known = new HashSet<>();
        before.forEach(chunk -> known.add(chunk.hash()));
        long least = after.stream()
                .filter(chunk -> !known.contains(chunk.hash()))
                .mapToLong(FileChunk::length)
                .sum();
        long sent = sent(plan(solution, before, after, limits), before, after, limits);
        Require.that(
                "plan",
                sent == least,
                "A plan uploaded chunks that the old file has, although the limits allowed copying them.",
                "plan() must upload only the " + least + " bytes that the old file lacks, but it uploads " + sent
                        + ".");
    }

    /** Requires that a plan keeps to the limits and makes the new file; how many bytes it sends. */
    public static long sent(List<PartOp> plan, List<FileChunk> before, List<FileChunk> after, PartLimits limits) {
        Require.that(
                "plan",
                plan.size() <= limits.maxParts(),
                "A plan had more than maxParts parts.",
                "plan() returned " + plan.size() + " parts, but maxParts is " + limits.maxParts() + ".");
        long total = length(before);
        long wanted = length(after);
        Cursor source = new Cursor(before);
        Cursor target = new Cursor(after);
        long at = 0;
        long sent = 0;
        for (int i = 0; i < plan.size(); i++) {
            PartOp part = plan.get(i);
            int number = i + 1;
            Require.that(
                    "plan",
                    part.length() >= 1 && part.length() <= limits.maxPart(),
                    "A part was empty or larger than maxPart.",
                    "Part " + number + " of the plan must have 1 to " + limits.maxPart() + " bytes, but has "
                            + part.length() + ".");
            Require.that(
                    "plan",
                    part.length() >= limits.minPart() || i == plan.size() - 1,
                    "A part other than the last was smaller than minPart.",
                    "Part " + number + " has " + part.length() + " bytes; only the last part may have fewer than "
                            + limits.minPart() + ".");
            Require.that(
                    "plan",
                    at + part.length() <= wanted,
                    "A part went beyond the end of the new file.",
                    "Part " + number + " goes beyond the end of the new file.");
            if (part instanceof UploadPart upload) {
                Require.that(
                        "plan",
                        upload.targetOffset() == at,
                        "The targetOffset of an UploadPart was not the part's position in the new file.",
                        "The targetOffset of part " + number + " of the plan must be " + at + ", but is "
                                + upload.targetOffset() + ".");
                sent += upload.length();
            } else if (part instanceof CopyPart copy) {
                Require.that(
                        "plan",
                        copy.sourceOffset() >= 0 && copy.sourceOffset() + copy.length() <= total,
                        "A CopyPart reached outside the old file.",
                        "Part " + number + " of the plan, " + copy + ", reaches outside the old file of " + total
                                + " bytes.");
                target.to(at);
                source.to(copy.sourceOffset());
                for (long left = copy.length(); left > 0; ) {
                    Require.that(
                            "plan",
                            source.chunk().hash().equals(target.chunk().hash()) && source.inner() == target.inner(),
                            "A CopyPart copied other bytes than the new file has at its position.",
                            "Part " + number + " of the plan, " + copy + ", copies the wrong bytes to offset "
                                    + target.at + " of the new file.");
                    long step = Math.min(left, source.chunk().length() - source.inner());
                    source.skip(step);
                    target.skip(step);
                    left -= step;
                }
            }
            at += part.length();
        }
        Require.that(
                "plan",
                at == wanted,
                "The parts did not add up to the length of the new file.",
                "The parts of the plan must add up to the new file's " + wanted + " bytes, but add up to " + at + ".");
        return sent;
    }

    private static long length(List<FileChunk> file) {
        return file.stream().mapToLong(FileChunk::length).sum();
    }

    /** Where in a file an offset lies. */
    private static final class Cursor {
        private final List<FileChunk> file;
        private final long[] ends;
        private int index;
        private long at;

        Cursor(List<FileChunk> file) {
            this.file = file;
            this.ends = new long[file.size()];
            long end = 0;
            for (int i = 0; i < ends.length; i++) {
                end += file.get(i).length();
                ends[i] = end;
            }
        }

        void to(long offset) {
            at = offset;
            int found = Arrays.binarySearch(ends, offset);
            index = found >= 0 ? found + 1 : -found - 1;
        }

        FileChunk chunk() {
            return file.get(index);
        }

        long inner() {
            return at - (ends[index] - chunk().length());
        }

        void skip(long bytes) {
            to(at + bytes);
        }
    }

    /** Requires exact plans for the largest files of any test: 60 GiB in 12,288 chunks, under the limits of S3. */
    public static void largest(FileStorageSolution solution) {
        int chunk = 5 << 20;
        PartLimits limits = new PartLimits(chunk, 5L << 30, 10_000);
        List<FileChunk> large = IntStream.range(0, 12_288)
                .mapToObj(i -> new FileChunk("c" + i, chunk))
                .toList();
        List<FileChunk> edited = new ArrayList<>(large);
        for (int i = 0; i < 4_000; i++) {
            edited.set(i * 3, new FileChunk("n" + i, chunk));
        }
        exact(solution, large, large, limits);
        exact(solution, List.of(), large, limits);
        exact(solution, large, edited, limits);
    }
}
