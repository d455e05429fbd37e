package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Work;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Jump;
import dev.assay.labs.hashing.Ring;
import dev.assay.simulator.FixedText;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** The contract's limits on cost. Steps and bytes are counted by {@code assay}; in an IDE only hashes are. */
public final class Costs {
    private static final int POINTS = 8;

    private Costs() {}

    /** Checks changes and lookups of a ring. */
    public static void ofLookups(HashingSolution solution, Hasher inner) {
        Counting hasher = new Counting(inner);
        Ring small = ring(solution, hasher, 8);
        Ring large = ring(solution, hasher, 128);
        Require.that(
                "hashes",
                hasher.callsOf(() -> large.add("one-more")) <= POINTS,
                "Adding a node hashed more labels than the node has points.");
        Require.that(
                "hashes",
                hasher.callsOf(() -> large.remove("one-more")) <= POINTS,
                "Removing a node hashed more labels than the node has points.");
        requireLogarithmic("A lookup", hasher, small, large, Ring::owner);
    }

    /** Checks preference lists of three nodes. */
    public static void ofReplicas(HashingSolution solution, Hasher inner) {
        Counting hasher = new Counting(inner);
        requireLogarithmic(
                "A list of three replicas",
                hasher,
                ring(solution, hasher, 8),
                ring(solution, hasher, 128),
                (ring, key) -> ring.replicas(key, 3));
    }

    private static Ring ring(HashingSolution solution, Hasher hasher, int nodes) {
        Ring ring = solution.ring(hasher, POINTS);
        IntStream.range(0, nodes).forEach(i -> ring.add("node-" + i));
        return ring;
    }

    private static void requireLogarithmic(
            String subject, Counting hasher, Ring small, Ring large, BiConsumer<Ring, String> call) {
        BiConsumer<Ring, Integer> calls =
                (ring, count) -> IntStream.range(0, count).forEach(i -> call.accept(ring, "user:" + i));
        Require.that(
                "hashes",
                hasher.callsOf(() -> calls.accept(large, 100)) == 100,
                FixedText.of(subject, " did not hash exactly one text."));
        calls.accept(small, 10); // whatever is built at the first lookup
        Work inSmall = Work.of(() -> calls.accept(small, 200));
        Work inLarge = Work.of(() -> calls.accept(large, 200));
        Require.that(
                "cost",
                !inLarge.exceeds(4, inSmall),
                FixedText.of(subject, " cost more than 4 times as much on a ring with 16 times as many points."));
    }

    /** Checks jump hash. */
    public static void ofJumps(Jump jump) {
        Work few = Work.of(() -> jumps(jump, 1));
        Work many = Work.of(() -> jumps(jump, Integer.MAX_VALUE));
        // ln(2^31) + 0.58 = 22 rounds on average; one round with a single bucket.
        Require.that(
                "cost",
                !many.exceeds(60, few),
                "With 2^31 - 1 buckets a call cost more than 60 times as much as with one; 22 times is expected.");
        Require.that(
                "cost",
                many.bytes() - few.bytes() <= 64_000,
                "With 2^31 - 1 buckets a call allocated more memory than with one; none is needed.");
    }

    private static void jumps(Jump jump, int buckets) {
        for (int i = 0; i < 1_000; i++) {
            jump.bucket(i * 0x9e3779b97f4a7c15L, buckets);
        }
    }
}
