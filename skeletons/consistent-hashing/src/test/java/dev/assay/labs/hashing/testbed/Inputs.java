package dev.assay.labs.hashing.testbed;

import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Mix;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;

/** Random names, keys and hash functions for tests. */
public final class Inputs {
    /** Extreme keys, and keys whose first or second jump has the largest or the smallest divisor. */
    public static final List<Long> EXTREME_JUMP_KEYS = List.of(0L, -1L, Long.MIN_VALUE,
            4626093953513826134L, 2095222002470710073L, 2313046976756913067L, 2204134489613811570L);

    private static final Hasher GOOD = new Hash64();

    private Inputs() {}

    /** Returns a hash function of 1 to 64 bits that differs in each schedule. Few bits cause many collisions. */
    public static Hasher hasher(Schedule schedule, int bits) {
        long salt = schedule.seed();
        return text -> Mix.mix(GOOD.hash(text) ^ salt) >>> (64 - bits);
    }

    /** A hasher of this schedule's own over the whole circle. */
    public static Hasher hasher(Schedule schedule) {
        long salt = schedule.seed();
        return text -> Mix.mix(GOOD.hash(text) ^ salt);
    }

    /** Returns {@code count} distinct random keys. */
    public static List<String> keys(Schedule schedule, int count) {
        RandomStream random = schedule.stream("keys");
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add("user:" + Long.toString(random.nextBits() & Long.MAX_VALUE, 36) + ":" + i);
        }
        return keys;
    }

    /**
     * So many different nodes, at most 52, in no order. Some names begin with others, contain separators or are empty,
     * and not all are lower case.
     */
    public static List<String> nodes(Schedule schedule, int count) {
        List<String> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String prefix = List.of("cache-", "Cache-", "cache#", "db/").get(i / 2 % 4);
            nodes.add(i == 6 ? "" : prefix + (char) ('a' + i / 2) + (i % 2 == 0 ? "" : "2"));
        }
        return Draw.shuffled(schedule.stream("nodes"), nodes);
    }

    /** An equal name that is another object, as one that comes over a network is. */
    public static String copy(String name) {
        return new String(name);
    }

    /** So many different names or keys in no order, some two dozen of which are easy to confuse. */
    public static List<String> confusable(RandomStream random, int count) {
        List<String> names = new ArrayList<>(Draw.confusables("node", "#/"));
        // The last two sort differently by UTF-16 unit, as String.compareTo does, and by code point.
        names.addAll(List.of("", "node#0", "node#1", "node1", "node10", "node%d", "no.e", "\uff21", "\ud83d\ude00"));
        names = Draw.shuffled(random, names);
        names.addFirst("node");
        while (names.size() < count) {
            names.add("n" + names.size());
        }
        return Draw.shuffled(random, names.subList(0, count));
    }
}
