package dev.assay.labs.hashing.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.TableHasher;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Small examples to work with. The hidden tests ask the same questions with other numbers, and a few more. */
@Part(id = "P", title = "Public tests")
final class ConsistentHashingTest {
    /** Three nodes of one point each, at 100, 200 and 300. */
    private static TableHasher drawing() {
        return new TableHasher().place("A#0", 100).place("B#0", 200).place("C#0", 300)
                .place("early", 50).place("on A", 100).place("middle", 150).place("late", 301);
    }

    private static Ring threeNodes(HashingSolution solution) {
        Ring ring = solution.ring(drawing(), 1);
        ring.add("A");
        ring.add("B");
        ring.add("C");
        return ring;
    }

    @Test
    @Check(
            id = "P1",
            title = "A key belongs to the next point clockwise",
            hint = "Use ceiling, not higher: a key that is exactly on a point belongs to that point.")
    void clockwise(HashingSolution solution) {
        Ring ring = threeNodes(solution);
        Require.equal("owner", "The owner of the key at 50", "A", ring.owner("early"));
        Require.equal("owner", "The owner of the key at 100, exactly on A's point,", "A", ring.owner("on A"));
        Require.equal("owner", "The owner of the key at 150", "B", ring.owner("middle"));
    }

    @Test
    @Check(
            id = "P2",
            title = "After the last point comes the first",
            hint = "The ring is a circle, so a lookup past the last point wraps around.")
    void wrapsAround(HashingSolution solution) {
        Require.equal(
                "owner",
                "The owner of the key at 301, after the last point,",
                "A",
                threeNodes(solution).owner("late"));
    }

    @Test
    @Check(
            id = "P3",
            title = "A node that joins takes just the arc before its point",
            hint = "The arc starts just after the previous point, and ends on the new point.")
    void arcOfNewNode(HashingSolution solution) {
        Ring ring = solution.ring(drawing(), 1);
        ring.add("A");
        ring.add("B");
        Require.equal("arcs", "The result of add(\"C\"), whose point is at 300,", List.of(new Arc(200, 300, "A",
                "C")), ring.add("C"));
    }

    @Test
    @Check(
            id = "P4",
            title = "If two nodes share a position, the smaller name owns it",
            hint = "It must not matter which node was added first, because two clients may learn about the nodes in"
                    + " a different order.")
    void collision(HashingSolution solution) {
        Ring ring = solution.ring(new TableHasher().place("A#0", 7).place("B#0", 7).place("key", 5), 1);
        ring.add("B");
        Require.equal("owner", "The key's owner before A joins", "B", ring.owner("key"));
        ring.add("A");
        Require.equal("owner", "The key's owner after A has joined at B's position", "A", ring.owner("key"));
        ring.remove("A");
        Require.equal("owner", "The key's owner after A has left", "B", ring.owner("key"));
    }

    @Test
    @Check(
            id = "P5",
            title = "The preference list continues clockwise and has each node once",
            hint = "Walk at most once around the circle.")
    void replicas(HashingSolution solution) {
        Ring ring = threeNodes(solution);
        Require.equal("replicas", "replicas(key, 2) for the key at 150", List.of("B", "C"), ring.replicas("middle", 2));
        Require.equal("replicas", "replicas(key, 9) on a ring of three nodes", List.of("B", "C", "A"),
                ring.replicas("middle", 9));
    }

    @Test
    @Check(
            id = "P6",
            title = "The capacity of ten keys on three nodes and 25 %",
            hint = "Round up, using integer arithmetic.")
    void capacity(HashingSolution solution) {
        long capacity = solution.boundedLoad(solution.ring(drawing(), 1), 25).capacity(10, 3);
        Require.equal("capacity", "capacity(10, 3) at 25 %", 5L, capacity);
    }

    @Test
    @Check(
            id = "P7",
            title = "Jump hash gives the published buckets",
            hint = "Use an unsigned shift, and divide in double precision.")
    void jump(HashingSolution solution) {
        Require.equal("jump", "bucket(1, 10)", 6, solution.jump().bucket(1, 10));
        Require.equal("jump", "bucket(42, 57)", 43, solution.jump().bucket(42, 57));
        Require.equal("jump", "bucket(0xDEAD10CC, 666)", 361, solution.jump().bucket(0xDEAD10CCL, 666));
        Require.equal("jump", "bucket(256, 1024)", 520, solution.jump().bucket(256, 1024));
    }

    @Test
    @Check(
            id = "P8",
            title = "Slots of Redis Cluster, with a hash tag",
            hint = "The initial value of CRC-16/XMODEM is 0.")
    void slots(HashingSolution solution) {
        Require.equal("slot", "slot(123456789)", 12_739, solution.slots().slot("123456789"));
        Require.equal("slot", "slot(user:42)", 15_880, solution.slots().slot("user:42"));
        Require.equal("slot", "slot({user:42}.cart)", 15_880, solution.slots().slot("{user:42}.cart"));
    }

    @Test
    @Check(
            id = "P9",
            title = "Maglev's table of three backends and seven entries",
            hint = "The backends take turns. A backend that finds an entry taken advances by its own skip.")
    void maglev(HashingSolution solution) {
        List<String> table = solution.maglev(new Hash64(), List.of("c", "a", "b"), 7).table();
        Require.equal("maglev", "The Maglev lookup table", List.of("a", "c", "b", "c", "b", "a", "a"), table);
    }

    @Test
    @Check(id = "P10", title = "Modulo: from two nodes to three", hint = "Read the hash as unsigned: -1 is 2^64 - 1.")
    void modulo(HashingSolution solution) {
        TableHasher hasher = new TableHasher().place("six", 6).place("eight", 8).place("last", -1);
        Partitioner two = solution.modulo(hasher, List.of("B", "A"));
        Partitioner three = solution.modulo(hasher, List.of("B", "A", "C"));
        Require.equal("owner", "With the nodes [B, A, C], the owner of a key with hash 8", "C", three.owner("eight"));
        Require.equal("owner", "With the nodes [B, A, C], the owner of a key with hash 2^64 - 1", "B",
                three.owner("last"));
        Require.equal("moved", "moved() for the keys with hashes 6, 8 and 2^64 - 1", 2,
                solution.moved(two, three, List.of("six", "eight", "last")));
    }

    @Test
    @Check(id = "P11", title = "Rendezvous hashing: three bids for one key",
            hint = "The highest unsigned bid wins. If bids are equal, the smaller name wins.")
    void rendezvous(HashingSolution solution) {
        TableHasher bids = new TableHasher().place("A/key", 5).place("B/key", 5).place("C/key", -1);
        Rendezvous rendezvous = solution.rendezvous(bids, List.of("B", "C", "A"));
        Require.equal("rendezvous", "The owner if A and B bid 5 and C bids 2^64 - 1", "C", rendezvous.owner("key"));
        Require.equal("rendezvous", "The result of top(key, 2)", List.of("C", "A"), rendezvous.top("key", 2));
    }
}
