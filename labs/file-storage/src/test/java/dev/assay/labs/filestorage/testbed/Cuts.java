package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.filestorage.CdcParams;
import dev.assay.labs.filestorage.Chunker;
import dev.assay.simulator.RandomStream;

/** Data for chunkers, and the rules for their cuts. */
public final class Cuts {
    private Cuts() {}

    /** A chunker's cuts of a copy of the data. */
    public static int[] cuts(Chunker chunker, byte[] data) {
        int[] cuts = chunker.cuts(data.clone());
        Require.that("API", cuts != null, "cuts() returned null instead of an array.");
        return cuts.clone();
    }

    /** Requires cuts that cover the data with chunks of {@code min} to {@code max} bytes; {@code what} names it. */
    public static void partition(String what, int[] cuts, int length, int min, int max) {
        int from = 0;
        for (int i = 0; i < cuts.length; i++) {
            int size = cuts[i] - from;
            Require.that(
                    "bounds",
                    size > 0,
                    "A chunk had no bytes: cuts must be strictly ascending.",
                    "cuts() must return ascending offsets, but chunk " + i + " of " + what + " has " + size
                            + " bytes.");
            Require.that(
                    "bounds",
                    size <= max,
                    "A chunk was longer than the maximum.",
                    "cuts() must make chunks of at most " + max + " bytes, but chunk " + i + " of " + what + " has "
                            + size + ".");
            Require.that(
                    "bounds",
                    size >= min || i == cuts.length - 1,
                    "A chunk other than the last was shorter than the minimum.",
                    "cuts() must make chunks of at least " + min + " bytes, except for the last, but chunk " + i
                            + " of " + what + " has " + size + ".");
            from = cuts[i];
        }
        Require.that(
                "partition",
                length > 0 || from == 0,
                "cuts() must return no cuts for empty data, but returned" + " some.");
        Require.that(
                "partition",
                from == length,
                "The last cut was not at the end of the data.",
                "The last offset that cuts() returns for " + what + " must be " + length + ", but is " + from + ".");
    }

    /** Like {@link #partition}, for a content-defined chunker, whose exact bounds are a convention. */
    public static void contentPartition(String what, int[] cuts, int length, CdcParams params) {
        int factor = Conventions.areEnforced() ? 1 : 2;
        partition(
                what,
                cuts,
                length,
                params.min() / factor,
                Math.clamp((long) params.max() * factor, 1, Integer.MAX_VALUE));
    }

    /** Random bytes. */
    public static byte[] random(RandomStream random, int length) {
        byte[] data = new byte[length];
        long state = random.nextBits();
        for (int i = 0; i < length; i++) {
            state = state * 6364136223846793005L + 1442695040888963407L;
            data[i] = (byte) (state >>> 56);
        }
        return data;
    }
}
