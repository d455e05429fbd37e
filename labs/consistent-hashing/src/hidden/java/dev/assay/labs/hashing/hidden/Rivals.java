package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Jump;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.Slots;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Counting;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import dev.assay.labs.hashing.testbed.SlotLedger;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** The ring's rivals: jump hash, rendezvous hashing, Maglev's table, hash slots. */
@Part(id = "F", title = "Alternatives to the ring")
final class Rivals {
    /**
     * Keys that jump from bucket m - 1 to m * (2^31 / (1024 * m)), for m = 49, 98, 103 and 107. That is 2^21, and one
     * bucket less in double precision, where the quotient is rounded down.
     */
    private static final List<Long> ROUNDED =
            List.of(6619225097523552489L, 7194486207702829797L, 5053780041987530958L, 4179821299208236079L);

    /** The generator of Lamping and Veach, figure 1. */
    private static int book(long key, int buckets) {
        long state = key;
        long bucket = -1;
        long next = 0;
        while (next < buckets) {
            bucket = next;
            state = state * 2862933555777941757L + 1;
            next = (long) ((bucket + 1) * (2147483648.0 / ((state >>> 33) + 1)));
        }
        return (int) bucket;
    }

    @Property
    @Check(
            id = "F1",
            title = "Jump hash gives the published bucket for every key and any number of buckets",
            points = 2,
            schedules = 1_000)
    void jump(HashingSolution solution, @ForAll long key, @ForAll @IntRange(min = 1) int buckets) {
        Jump jump = solution.jump();
        for (int count : new int[] {buckets, 1 + buckets % 100, buckets, Math.max(1, book(key, buckets))}) {
            requireBucket(jump, key, count);
        }
        Inputs.EXTREME_JUMP_KEYS.forEach(extreme -> requireBucket(jump, extreme, buckets));
        requireBucket(solution.jump(), ROUNDED.get(buckets % ROUNDED.size()), 1 << 21);
    }

    private static void requireBucket(Jump jump, long key, int buckets) {
        Require.matches(
                "jump",
                "bucket() did not return the bucket that the published jump hash algorithm gives for the key.",
                "bucket(" + key + ", " + buckets + ")",
                book(key, buckets),
                jump.bucket(key, buckets));
    }

    @Test
    @Check(
            id = "F2",
            title = "Jump hash moves keys to the new bucket only, in about ln(n) iterations and no memory",
            points = 2,
            schedules = 1,
            hint = "Jump directly to the next bucket that the key would move to, and keep nothing but the last"
                    + " bucket.",
            hintFor = "cost")
    void jumpMoves(HashingSolution solution, Schedules schedules) {
        Jump jump = solution.jump();
        Refusals.require("A count of 0 buckets", IllegalArgumentException.class, () -> jump.bucket(1, 0));
        Refusals.require("A count of -1 buckets", IllegalArgumentException.class, () -> jump.bucket(1, -1));
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("keys");
            boolean hasMoved = false;
            for (int i = 0; i < 500; i++) {
                long key = random.nextBits();
                int before = jump.bucket(key, 1);
                for (int buckets = 2; buckets <= 59; buckets++) {
                    int after = jump.bucket(key, buckets);
                    Require.that("jump", after == before || after == buckets - 1,
                            "When a bucket was added, a key moved to a bucket other than the new one.",
                            "From " + (buckets - 1) + " buckets to " + buckets + ", a key moves from bucket " + before
                                    + " to " + after + ", but it may move only to the new bucket.");
                    hasMoved |= after != before;
                    before = after;
                }
            }
            Require.that("jump", hasMoved, "bucket() moved none of 500 keys to a new bucket when buckets were added.");
            Costs.ofJumps(jump);
        });
    }

    @Test
    @Check(
            id = "F3",
            title = "Rendezvous hashing: the highest bid wins, and the smallest name breaks ties",
            points = 3,
            schedules = 10,
            keeps = "ordinary names, so that a mistake with confusable ones costs only F8")
    void rendezvous(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean ties = schedule.stream("ties").chance(500);
            Counting hasher = new Counting(ties ? Inputs.hasher(schedule, 4) : Inputs.hasher(schedule));
            List<String> nodes = Inputs.nodes(schedule, 7);
            List<String> passed = new ArrayList<>(nodes);
            Rendezvous rendezvous = solution.rendezvous(hasher, passed);
            passed.removeLast(); // the caller's list, and the caller's business
            for (String key : Inputs.keys(schedule, 60)) {
                List<String> book = new ArrayList<>(nodes);
                book.sort(Comparator.<String>naturalOrder());
                book.sort((one, other) ->
                        Long.compareUnsigned(hasher.hash(other + "/" + key), hasher.hash(one + "/" + key)));
                for (int count : new int[] {1, 3, 7, 8}) {
                    List<String> top = Returned.list("top()", String.class, rendezvous.top(key, count));
                    Require.matches(
                            "rendezvous",
                            ties
                                    ? "top() did not list the nodes by descending unsigned bid, with the smaller name"
                                            + " first among equal bids."
                                    : "top() did not return the nodes with the highest unsigned bids for the key,"
                                            + " best first.",
                            "The " + count + " best of 7 nodes" + (ties ? " with equal bids" : ""),
                            book.subList(0, Math.min(count, 7)),
                            top);
                }
                Require.matches(
                        "rendezvous",
                        "Rendezvous.owner() did not return the node with the highest bid for the key, which is the"
                                + " first node of top().",
                        "The owner of a key",
                        book.getFirst(),
                        rendezvous.owner(key));
                Require.that(
                        "hashes",
                        !Conventions.exceeds(hasher.callsOf(() -> rendezvous.owner(key)), 7, 21),
                        "owner() hashed more than 7 strings with 7 nodes. It may hash one string per node.");
                Require.that(
                        "hashes",
                        !Conventions.exceeds(hasher.callsOf(() -> rendezvous.top(key, 3)), 7, 21),
                        "top(key, 3) hashed more than 7 strings with 7 nodes. It may hash one string per node.");
            }
        });
    }

    @Test
    @Check(
            id = "F4",
            title = "Maglev's table is filled as the paper says",
            points = 3,
            schedules = 10,
            keeps = "tables with thousands of entries, where F9 has small ones")
    void maglev(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("size");
            int size = Draw.from(random, List.of(13, 251, 1_009, 5_003));
            compareTables(solution, Inputs.hasher(schedule), Inputs.nodes(schedule, 2 + random.nextInt(9)), size);
        });
    }

    private static void compareTables(HashingSolution solution, Hasher hasher, List<String> backends, int size) {
        Maglev maglev = solution.maglev(hasher, backends, size);
        List<String> table = Returned.list("table()", String.class, maglev.table());
        List<String> book = table(hasher, backends, size);
        Require.matches(
                "maglev",
                "table() did not return a list with as many entries as the size that was passed to maglev().",
                "The size of the table",
                size,
                table.size());
        for (int i = 0; i < size; i++) {
            Require.matches(
                    "maglev",
                    "An entry of table() was not the backend that claims it when the backends take turns in ascending"
                            + " order of their names, each taking the next free entry of its permutation.",
                    "In a table of " + size + " entries for " + backends.size() + " backends, entry " + i,
                    book.get(i),
                    table.get(i));
        }
        for (int i = 0; i < 50; i++) {
            String key = "flow-" + i;
            Require.matches(
                    "maglev",
                    "Maglev.owner() did not return the table's entry at the key's unsigned hash modulo the size of"
                            + " the table.",
                    "The owner of a key whose entry is " + Long.remainderUnsigned(hasher.hash(key), size),
                    book.get((int) Long.remainderUnsigned(hasher.hash(key), size)),
                    maglev.owner(key));
        }
    }

    private static List<String> table(Hasher hasher, List<String> backends, int size) {
        List<String> sorted = backends.stream().sorted().toList();
        String[] table = new String[size];
        long[] steps = new long[sorted.size()];
        for (int filled = 0; filled < size; filled++) {
            int turn = filled % sorted.size();
            long offset = Long.remainderUnsigned(hasher.hash(sorted.get(turn) + "#offset"), size);
            long skip = Long.remainderUnsigned(hasher.hash(sorted.get(turn) + "#skip"), size - 1) + 1;
            int entry;
            do {
                entry = (int) ((offset + steps[turn]++ * skip) % size);
            } while (table[entry] != null);
            table[entry] = sorted.get(turn);
        }
        return Arrays.asList(table);
    }

    @Test
    @Check(id = "F5", title = "Maglev and rendezvous hashing with invalid, extreme and reordered arguments", points = 2)
    void maglevEdges(HashingSolution solution) {
        Refusals.require("A count of 0 winners", IllegalArgumentException.class,
                () -> solution.rendezvous(new Hash64(), List.of("a")).top("key", 0));
        Refusals.require("An empty list of nodes", IllegalArgumentException.class,
                () -> solution.rendezvous(new Hash64(), List.of()));
        Refusals.require("A null hasher", NullPointerException.class, () -> solution.rendezvous(null, List.of("a")));
        Refusals.require("A null key", NullPointerException.class,
                () -> solution.rendezvous(new Hash64(), List.of("a")).owner(null));
        Refusals.require("The winners of a null key", NullPointerException.class,
                () -> solution.rendezvous(new Hash64(), List.of("a")).top(null, 1));
        // The skip of m5 is 50,444: with an index of 42,573 or more their product leaves the range of int.
        compareTables(solution, new Hash64(), List.of("m5", "m2"), 65_537);
        Require.matches("rendezvous", "top(key, Integer.MAX_VALUE) did not return all nodes.", "With one node, top()",
                List.of("a"), solution.rendezvous(new Hash64(), List.of("a")).top("key", Integer.MAX_VALUE));
        Hasher hasher = new Hash64();
        for (int size : new int[] {-7, 0, 1, 4, 9, 12, 65_536, 65_535}) {
            Refusals.require("A Maglev table whose size is not a prime", "A table of " + size,
                    IllegalArgumentException.class, () -> solution.maglev(hasher, List.of("a"), size));
        }
        Refusals.require("An empty list of nodes", IllegalArgumentException.class, () -> solution.maglev(hasher,
                List.of(), 7));
        Refusals.require("A null hasher", NullPointerException.class, () -> solution.maglev(null, List.of("a"), 7));
        Refusals.require("A null key", NullPointerException.class,
                () -> solution.maglev(hasher, List.of("a"), 7).owner(null));
        List<String> many = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            many.add("backend-" + i);
        }
        Refusals.require(
                "A table of 7 for 300 backends",
                IllegalArgumentException.class,
                () -> solution.maglev(hasher, many, 7));
        Require.matches(
                "maglev",
                "table() gave different results for the same backends in different orders. The order must not matter.",
                "The table for the same backends in another order",
                Returned.list("table()", String.class, solution.maglev(hasher, List.of("a", "b", "c"), 251).table()),
                Returned.list("table()", String.class, solution.maglev(hasher, List.of("c", "a", "b"), 251).table()));
        compareTables(solution, hasher, List.of("b", "a"), 2);
        List<String> passed = new ArrayList<>(List.of("a", "b", "c"));
        Maglev kept = solution.maglev(hasher, passed, 7);
        passed.set(0, "newcomer");
        Require.matches(
                "maglev",
                "After the caller had changed its list of backends, table() did not return the table of the original"
                        + " backends.",
                "After the caller had changed the list that it had passed, the table",
                table(hasher, List.of("a", "b", "c"), 7),
                Returned.list("table()", String.class, kept.table()));
    }

    private static int crc(byte[] bytes) {
        int crc = 0;
        for (byte one : bytes) {
            for (int bit = 7; bit >= 0; bit--) {
                boolean carry = ((crc >>> 15 ^ one >>> bit) & 1) == 1;
                crc = crc << 1 & 0xffff;
                crc = carry ? crc ^ 0x1021 : crc;
            }
        }
        return crc;
    }

    private static void slot(Slots slots, String key, String hashed) {
        Require.matches(
                "slot",
                key.equals(hashed)
                        ? "For a key whose tag is missing or empty, slot() did not return the CRC16 of the whole key"
                                + " modulo 16384."
                        : "For a key with a tag, slot() did not return the CRC16 of just the tag modulo 16384.",
                "The slot of '" + key + "'",
                crc(hashed.getBytes(StandardCharsets.UTF_8)) % Slots.COUNT,
                slots.slot(key));
    }

    @Test
    @Check(id = "F6", title = "Slots by CRC-16 of the key or of its tag", points = 2)
    void slotOfKey(HashingSolution solution) {
        Slots slots = solution.slots();
        slot(slots, "123456789", "123456789");
        slot(slots, "", "");
        Refusals.require("slot(null)", NullPointerException.class, () -> slots.slot(null));
        slot(slots, "{user1000}.following", "user1000");
        slot(slots, "foo{}{bar}", "foo{}{bar}");
        slot(slots, "foo{{bar}}zap", "{bar");
        slot(slots, "foo{bar}{zap}", "bar");
        slot(slots, "a}b{c}", "c");
        slot(slots, "open{only", "open{only");
        slot(slots, "only}close", "only}close");
        slot(slots, "ключ", "ключ");
        slot(slots, "x{日本}y", "日本");
        for (int i = 0; i < 200; i++) {
            slot(slots, "user:" + i * 7_919, "user:" + i * 7_919);
        }
    }

    @Test
    @Check(
            id = "F7",
            title = "Slots stay balanced with the fewest moves, and move only to a joining node or from a leaving one",
            points = 2)
    void slotMoves(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("leavers");
            Slots slots = solution.slots();
            Refusals.require(
                    "Removing a node that is not there", NoSuchElementException.class, () -> slots.remove("nobody"));
            Refusals.require("A slot's node without nodes", IllegalStateException.class, () -> slots.node(0));
            List<String> outside = Inputs.nodes(schedule, 5);
            SlotLedger ledger = new SlotLedger(slots);
            for (char change : "+++++-----+".toCharArray()) { // five nodes, then none, then one
                if (change == '+') {
                    String node = outside.removeFirst();
                    ledger.add(node);
                    Refusals.require("Adding a node twice", IllegalArgumentException.class, () -> slots.add(Inputs.copy(node)));
                } else {
                    outside.add(Draw.from(random, ledger.nodes()));
                    ledger.remove(outside.getLast());
                    Refusals.require("Removing a node twice", NoSuchElementException.class, () -> slots.remove(outside.getLast()));
                    if (ledger.nodes().isEmpty()) {
                        Refusals.require("node() after the last node has left", IllegalStateException.class, () -> slots.node(0));
                    }
                }
            }
            Refusals.require("Adding a null node", NullPointerException.class, () -> slots.add(null));
            Refusals.require("Removing a null node", NullPointerException.class, () -> slots.remove(null));
            Refusals.require("Slot 16,384", IllegalArgumentException.class, () -> slots.node(Slots.COUNT));
            Refusals.require("Slot -1", IllegalArgumentException.class, () -> slots.node(-1));
        });
    }

    @Test
    @Check(
            id = "F8",
            title = "Rendezvous hashing for random bids, confusable names and repeated keys",
            points = 2,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "PartitionerStress#rendezvous", schedules = 60)
    void randomBids() {}

    @Test
    @Check(
            id = "F9",
            title = "Maglev tables for random sizes, colliding hashes and confusable names",
            points = 1,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "PartitionerStress#maglev", schedules = 100)
    void randomTables() {}

    @Test
    @Check(
            id = "F10",
            title = "The slots of random keys with braces, white space and any characters",
            points = 1,
            schedules = 0)
    @AlsoRuns(stress = "SlotStress#keys", schedules = 10)
    void randomKeys() {}

    @Test
    @Check(
            id = "F11",
            title = "Every slot is accounted for while many nodes join, leave and return",
            points = 4,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "SlotStress#changes", schedules = 1)
    void slotHistory() {}
}
