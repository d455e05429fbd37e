package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Work;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Jump;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.Ring;
import dev.assay.simulator.FixedText;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** The contract's limits on cost. Instructions and bytes are counted by {@code assay}; in an IDE only hashes are. */
public final class Costs {
    private static final int POINTS = 8;

    private Costs() {}

    /** Checks changes and lookups of a ring. */
    public static void ofLookups(HashingSolution solution, Hasher inner) {
        Counting hasher = new Counting(inner);
        Ring small = ring(solution, hasher, 8);
        Ring large = ring(solution, hasher, 128);
        hasher.requireCalls(
                POINTS,
                () -> large.add("one-more"),
                "add() called the hasher more often than the node has points. It may hash each point once.");
        hasher.requireCalls(
                POINTS,
                () -> large.remove("one-more"),
                "remove() called the hasher more often than the node has points. It may hash each point once.");
        requireLogarithmic("owner()", hasher, small, large, Ring::owner);
    }

    /** Checks preference lists of three nodes. */
    public static void ofReplicas(HashingSolution solution, Hasher inner) {
        Counting hasher = new Counting(inner);
        requireLogarithmic(
                "replicas(key, 3)",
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
        hasher.requireCalls(
                100,
                () -> calls.accept(large, 100),
                FixedText.of(subject, " called the hasher more than once. It only needs to hash the key."));
        calls.accept(small, 10); // whatever is built at the first lookup
        Work inSmall = Work.of(() -> calls.accept(small, 200));
        Work inLarge = Work.of(() -> calls.accept(large, 200));
        Require.that(
                "cost",
                !inLarge.exceeds(4, inSmall),
                FixedText.of(subject, " cost more than 4 times as much on a ring with 16 times as many points."));
    }

    /** Checks how often rendezvous hashing calls its hasher in one lookup. */
    public static void ofBids(Rendezvous rendezvous, Counting hasher, int nodes, String key, int count) {
        hasher.requireCalls(nodes, () -> rendezvous.owner(key), "owner() called the hasher more than once per node.");
        hasher.requireCalls(
                nodes, () -> rendezvous.top(key, count), "top() called the hasher more than once per node.");
    }

    /** Checks jump hash. */
    public static void ofJumps(Jump jump) {
        Work few = Work.of(() -> jumps(jump, 1));
        Work many = Work.of(() -> jumps(jump, Integer.MAX_VALUE));
        // ln(2^31) + 0.58 = 22 rounds on average; one round with a single bucket.
        Require.that(
                "cost",
                !many.exceeds(60, few),
                "bucket() cost more than 60 times as much with 2^31 - 1 buckets as with one; about 22 is expected.");
        Require.that(
                "cost",
                many.bytes() - few.bytes() <= 64_000,
                "bucket() allocated more memory with 2^31 - 1 buckets than with one. It needs none.",
                "1,000 calls of bucket() allocated " + many.bytes() + " bytes with 2^31 - 1 buckets, and " + few.bytes()
                        + " with one. It needs no memory.");
    }

    private static void jumps(Jump jump, int buckets) {
        for (int i = 0; i < 1_000; i++) {
            jump.bucket(i * 0x9e3779b97f4a7c15L, buckets);
        }
    }
}
