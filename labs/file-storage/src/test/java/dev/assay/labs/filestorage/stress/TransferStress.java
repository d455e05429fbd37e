package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Work;
import dev.assay.kit.port.PortException;
import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.Uploader;
import dev.assay.labs.filestorage.testbed.Chunkers;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Cuts;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.labs.filestorage.testbed.Plans;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Your chunkers, planner and uploader, with generated inputs. */
@Part(id = Part.STRESS, title = "Stress")
final class TransferStress {
    @Test
    @Check(
            id = "X1",
            title = "Chunkers cut data of any length and content within their bounds",
            schedules = 20,
            hint = "Chunks have min to max bytes, and the same bytes are always cut in the same places.",
            hintFor = {"bounds", "pure"})
    void bounds(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("input");
            int size = random.chance(100) ? Integer.MAX_VALUE : Draw.scaled(random, 1, 500);
            int avg = 64 << random.nextInt(4);
            int max = random.chance(100) ? Integer.MAX_VALUE : avg + Draw.scaled(random, 0, 2_000);
            CdcParams params = new CdcParams(Draw.scaled(random, 64, avg), avg, max);
            Chunker fixed = solution.fixedChunker(size);
            Chunker content = solution.contentChunker(params);
            for (int file = 0; file < 4; file++) {
                byte[] data = Cuts.random(random, Draw.scaled(random, 0, 5_000));
                int mask = Draw.oneOf(random, 0xff, 0xff, 0x81, 0);
                for (int i = 0; i < data.length; i++) {
                    data[i] = (byte) (data[i] & mask);
                }
                String what = data.length + (mask == 0 ? " zeros" : " random bytes");
                Cuts.partition(what + " in chunks of " + size, Cuts.cuts(fixed, data), data.length, size, size);
                int[] cuts = Cuts.cuts(content, data);
                Cuts.contentPartition(what + " with " + params, cuts, data.length, params);
                Require.matches(
                        "pure",
                        "cuts() of a chunker that had cut other files differed from that of a new chunker."
                                + " It must depend only on its input.",
                        "With " + params + ", a used chunker's result for " + what,
                        Arrays.toString(Cuts.cuts(solution.contentChunker(params), data)),
                        Arrays.toString(cuts));
                requireLocal(content, data, random);
            }
            if (!Conventions.areEnforced()) {
                return; // of the graded tests, only A7 checks invalid arguments
            }
            int invalid = -Draw.scaled(random, 0, Integer.MAX_VALUE);
            Require.refused("A size below 1", IllegalArgumentException.class, () -> solution.fixedChunker(invalid));
            Require.refused(
                    "contentChunker(null)", IllegalArgumentException.class, () -> solution.contentChunker(null));
            Require.refused("cuts(null)", RuntimeException.class, () -> fixed.cuts(null));
            Require.refused("cuts(null)", RuntimeException.class, () -> content.cuts(null));
        });
    }

    /** Edits the caller's array in place. Once a cut is found again behind the edit, all later cuts must be the same. */
    private static void requireLocal(Chunker chunker, byte[] data, RandomStream random) {
        int[] before = chunker.cuts(data).clone();
        int edited = random.nextInt(data.length / 2 + 1);
        System.arraycopy(Cuts.random(random, edited), 0, data, 0, edited);
        int[] after = chunker.cuts(data).clone();
        Require.that(
                "pure",
                Arrays.equals(after, Cuts.cuts(chunker, data)),
                "cuts() gave different results for an array that was edited and for a copy of that array.");
        for (int i = 0; i < before.length; i++) {
            int same = Arrays.binarySearch(after, before[i]);
            Require.that(
                    "locality",
                    before[i] < edited + 64
                            || same < 0
                            || Arrays.equals(before, i, before.length, after, same, after.length),
                    "The end of a chunk depended on more than its own bytes and the 64 bytes before them.");
        }
    }

    @Test
    @Check(
            id = "X2",
            title = "Content-defined chunks have the right average, are cheap, and survive an insertion",
            schedules = 6,
            hint = "A cut depends only on the bytes just before it, through a rolling hash.",
            hintFor = {"locality", "work"})
    void locality(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("input");
            int avg = 1_024 << random.nextInt(2);
            CdcParams params = new CdcParams(avg / 4, avg, 8 * avg);
            Chunker chunker = solution.contentChunker(params);
            byte[] data = Cuts.random(random, random.chance(250) ? 2 << 20 : 200 * avg);
            long work = Work.of(() -> chunker.cuts(data)).steps() / data.length;
            Require.that(
                    "work",
                    work <= 120,
                    "Chunking took more than 120 instructions per byte.",
                    "Chunking took " + work + " instructions per byte; the limit is 120.");
            int[] cuts = Cuts.cuts(chunker, data);
            int mean = data.length / Math.max(1, cuts.length);
            Require.that(
                    "mean",
                    avg / 2 <= mean && mean <= 2 * avg,
                    "Chunks of random data did not have between half of avg and twice avg bytes on average.",
                    "With " + params + ", chunks of random data have " + mean + " bytes on average.");
            int added = Draw.scaled(random, 1, avg / 2);
            byte[] longer = Cuts.random(random, added + data.length);
            System.arraycopy(data, 0, longer, added, data.length);
            long kept = Arrays.stream(Cuts.cuts(chunker, longer))
                    .filter(cut -> Arrays.binarySearch(cuts, cut - added) >= 0)
                    .count();
            Require.that(
                    "locality",
                    2 * kept >= cuts.length,
                    "After an insertion at the start of a file, most of the old cuts were not found again.",
                    "With " + params + ", " + added + " bytes were inserted before " + data.length
                            + " random bytes, and only " + kept + " of " + cuts.length + " cuts were found again.");
        });
    }

    @Test
    @Check(
            id = "X3",
            title = "Plans for random files under random limits",
            schedules = 200,
            hint = "A plan must respect the limits, produce the new file, and copy every chunk that it can.",
            hintFor = "plan")
    void plans(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("input");
            int chunk = Draw.oneOf(random, 10, 10, 5 << 20, 1 << 30);
            int letters = 2 + random.nextInt(3);
            List<FileChunk> before = file(random, chunk, letters);
            List<FileChunk> after = random.chance(150) ? before : file(random, chunk, letters + 1);
            long maxPart = (long) chunk * Draw.scaled(random, 1, 8) + Draw.oneOf(random, 0, chunk / 2);
            int fewest = fewestParts(before, after, maxPart);
            int maxParts = Math.max(1, fewest + Draw.oneOf(random, -3, -1, 0, 0, 10_000));
            PartLimits limits = new PartLimits(Draw.oneOf(random, 1, chunk), maxPart, maxParts);
            long size = after.stream().mapToLong(FileChunk::length).sum();
            try {
                if (maxParts >= fewest) {
                    Plans.exact(solution, before, after, limits);
                } else if (size <= maxPart * maxParts) {
                    Plans.sent(Plans.plan(solution, before, after, limits), before, after, limits);
                } else {
                    refused("A file that is too large for the limits", solution, before, after, limits);
                }
            } catch (Violation violation) {
                throw violation.during(
                        "generated files",
                        "old file " + hashes(before) + ", new file " + hashes(after) + ", chunks of " + chunk
                                + " bytes, " + limits);
            }
        });
    }

    @Test
    @Check(id = "X11", title = "plan() for files of 12,288 chunks, upload() of 512 KiB, and invalid plans")
    void extremes(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Plans.largest(solution);
            PartLimits limits = new PartLimits(1, 1, 1);
            refused("A plan without an old file", solution, null, List.of(), limits);
            refused("A plan without a new file", solution, List.of(), null, limits);
            refused("A plan without limits", solution, List.of(), List.of(), null);
            RandomStream random = schedule.stream("input");
            FlakyDataPlane plane = new FlakyDataPlane(random);
            plane.startUpload(false);
            byte[] content = Cuts.random(random, (512 << 10) + 1);
            requireStored(
                    plane,
                    solution.uploader(plane, Chunkers.atMost(solution, 8_192), Cloud.DIGEST)
                            .upload("u", content));
        });
    }

    private static void requireStored(FlakyDataPlane plane, Manifest manifest) {
        Require.that(
                "upload",
                manifest != null
                        && manifest.chunks().stream()
                                .allMatch(chunk -> plane.getChunk(chunk.hash()).isPresent()),
                "upload() returned although one of its chunks was not stored.");
    }

    private static void refused(
            String call,
            FileStorageSolution solution,
            List<FileChunk> before,
            List<FileChunk> after,
            PartLimits limits) {
        Require.refused(
                call,
                Conventions.areEnforced() ? IllegalArgumentException.class : RuntimeException.class,
                () -> solution.partPlanner().plan(before, after, limits));
    }

    private static List<FileChunk> file(RandomStream random, int chunk, int letters) {
        List<FileChunk> file = new ArrayList<>();
        for (int i = Draw.scaled(random, 0, 12); i > 0; i--) {
            file.add(new FileChunk(String.valueOf((char) ('a' + random.nextInt(letters))), chunk));
        }
        if (random.chance(400)) {
            int length = Draw.oneOf(random, 1, chunk - 1);
            file.add(new FileChunk("short" + length, length));
        }
        return List.copyOf(file);
    }

    private static List<String> hashes(List<FileChunk> file) {
        return file.stream().map(FileChunk::hash).toList();
    }

    /** The fewest parts of a plan that sends no old chunk, found by trying every run of chunks as a part. */
    private static int fewestParts(List<FileChunk> before, List<FileChunk> after, long maxPart) {
        int[] fewest = new int[after.size() + 1];
        for (int end = 1; end <= after.size(); end++) {
            fewest[end] = end;
            for (int from = 0; from < end; from++) {
                List<FileChunk> run = after.subList(from, end);
                boolean isOneKind = Collections.disjoint(before, run) || Collections.indexOfSubList(before, run) >= 0;
                if (isOneKind && run.stream().mapToLong(FileChunk::length).sum() <= maxPart) {
                    fewest[end] = Math.min(fewest[end], fewest[from] + 1);
                }
            }
        }
        return fewest[after.size()];
    }

    @Test
    @Check(
            id = "X4",
            title = "Uploads of repetitive contents while calls fail",
            schedules = 30,
            hint = "Send each missing chunk once.",
            hintFor = "J7")
    void uploads(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("input");
            FlakyDataPlane plane = new FlakyDataPlane(random);
            Chunker pairs = data -> IntStream.rangeClosed(1, Math.ceilDiv(data.length, 2))
                    .map(i -> Math.min(2 * i, data.length))
                    .toArray();
            Uploader uploader = solution.uploader(plane, pairs, Cloud.DIGEST);
            String id = "";
            String text = "";
            for (int upload = 0; upload < 5; upload++) {
                if (plane.hasFailedThrice() && random.chance(500)) {
                    Situation.UPLOAD_RESUMED.reached();
                } else {
                    id = "u" + upload;
                    plane.collectSome();
                    if (random.chance(20)) {
                        text = Draw.text(random, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", 3_000);
                    } else if (random.chance(800)) {
                        text = Draw.text(random, "abc", Draw.scaled(random, 0, 15));
                    }
                }
                List<String> pieces = text.isEmpty() ? List.of() : List.of(text.split("(?<=\\G..)"));
                plane.startUpload(text.length() <= 15);
                try {
                    Manifest manifest = uploader.upload(id, Cloud.bytes(text));
                    Require.matches(
                            "manifest",
                            "upload() did not return a manifest with the content's chunks in order, its"
                                    + " size and its hash.",
                            "The manifest of \"" + text + "\" in chunks of two bytes",
                            Office.manifest(pieces),
                            PlainData.copy(manifest));
                    requireStored(plane, manifest);
                } catch (PortException escaped) {
                    Require.that(
                            "upload",
                            plane.hasFailedThrice() || (plane.hasFailed() && !Conventions.areEnforced()),
                            "An upload gave up before a call had failed three times.");
                }
            }
            if (!Conventions.areEnforced()) {
                return; // of the graded tests, only B6 checks invalid arguments
            }
            Require.refused(
                    "upload() with a null id",
                    IllegalArgumentException.class,
                    () -> uploader.upload(null, new byte[1]));
            Require.refused(
                    "upload() with null content", IllegalArgumentException.class, () -> uploader.upload("u", null));
        });
    }
}
