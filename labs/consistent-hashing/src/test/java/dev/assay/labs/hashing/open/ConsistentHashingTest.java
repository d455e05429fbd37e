package dev.assay.labs.hashing.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Unwritten;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.ArcRules;
import dev.assay.labs.hashing.testbed.CircleRing;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Counting;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.InvalidCalls;
import dev.assay.labs.hashing.testbed.SlotLedger;
import dev.assay.labs.hashing.testbed.TableHasher;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Small examples of the rules in the contract. The hidden tests check the same rules with many more inputs. */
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
            hint = "A key belongs to the first point at or after its position, and after the last point comes the"
                    + " first. A key that is exactly on a point belongs to that point.",
            hintFor = "owner")
    void clockwise(HashingSolution solution) {
        Comparison.rings(solution);
        Ring ring = threeNodes(solution);
        Require.equal("owner", "owner() of the key at 50", "A", ring.owner("early"));
        Require.equal("owner", "owner() of the key at 100, exactly on A's point,", "A", ring.owner("on A"));
        Require.equal("owner", "owner() of the key at 150", "B", ring.owner("middle"));
    }

    @Test
    @Check(
            id = "P2",
            title = "After the last point comes the first",
            hint = "The ring is a circle, so a lookup past the last point wraps around.",
            hintFor = "owner")
    void wrapsAround(HashingSolution solution) {
        Require.equal(
                "owner",
                "owner() of the key at 301, after the last point,",
                "A",
                threeNodes(solution).owner("late"));
    }

    @Test
    @Check(id = "P3", title = "A node that joins takes just the arc before its point")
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
            hint = "Every lookup must reflect the nodes that are on the ring now. If several share a position, keep"
                    + " them all: the smallest name owns it, whichever was added first.",
            hintFor = "owner")
    void collision(HashingSolution solution) {
        Ring ring = solution.ring(new TableHasher().place("A#0", 7).place("B#0", 7).place("key", 5), 1);
        ring.add("B");
        Require.equal("owner", "owner() of the key before A joins", "B", ring.owner("key"));
        ring.add("A");
        Require.equal("owner", "owner() of the key after A has joined at B's position", "A", ring.owner("key"));
        ring.remove("A");
        Require.equal("owner", "owner() of the key after A has left", "B", ring.owner("key"));
    }

    @Test
    @Check(id = "P5", title = "The preference list continues clockwise and has each node once")
    void replicas(HashingSolution solution) {
        Ring ring = threeNodes(solution);
        Require.equal("replicas", "replicas(key, 2) for the key at 150", List.of("B", "C"), ring.replicas("middle", 2));
        Require.equal("replicas", "replicas(key, 9) on a ring of three nodes", List.of("B", "C", "A"),
                ring.replicas("middle", 9));
    }

    @Test
    @Check(id = "P6", title = "The capacity of ten keys on three nodes and 25 %")
    void capacity(HashingSolution solution) {
        long capacity = solution.boundedLoad(ringOrStandIn(solution, drawing()), 25).capacity(10, 3);
        Require.equal("capacity", "capacity(10, 3) at 25 %", 5L, capacity);
    }

    @Test
    @Check(id = "P7", title = "Jump hash gives the published buckets")
    void jump(HashingSolution solution) {
        Comparison.jump(solution);
        Require.equal("jump", "bucket(1, 10)", 6, solution.jump().bucket(1, 10));
        Require.equal("jump", "bucket(42, 57)", 43, solution.jump().bucket(42, 57));
        Require.equal("jump", "bucket(0xDEAD10CC, 666)", 361, solution.jump().bucket(0xDEAD10CCL, 666));
        Require.equal("jump", "bucket(256, 1024)", 520, solution.jump().bucket(256, 1024));
    }

    @Test
    @Check(id = "P8", title = "Slots of Redis Cluster, with a hash tag")
    void slots(HashingSolution solution) {
        Require.equal("slot", "slot(\"123456789\")", 12_739, solution.slots().slot("123456789"));
        Require.equal("slot", "slot(\"user:42\")", 15_880, solution.slots().slot("user:42"));
        Require.equal("slot", "slot(\"{user:42}.cart\")", 15_880, solution.slots().slot("{user:42}.cart"));
    }

    @Test
    @Check(id = "P9", title = "Maglev's table of three backends and seven entries")
    void maglev(HashingSolution solution) {
        Comparison.maglev(solution);
        Maglev maglev = solution.maglev(new Hash64(), List.of("c", "a", "b"), 7);
        List<String> table = maglev.table();
        Require.equal("maglev", "table() for the backends [c, a, b] and Hash64", List.of("a", "c", "b", "c", "b", "a", "a"), table);
        for (String key : List.of("k1", "k2", "k3", "k4", "k5", "k6")) {
            int entry = (int) Long.remainderUnsigned(new Hash64().hash(key), 7);
            Require.equal("maglev", "The result of owner()", "owner() of a key whose entry is " + entry,
                    table.get(entry), maglev.owner(key));
        }
    }

    @Test
    @Check(id = "P10", title = "Modulo: from two nodes to three",
            hint = "The owner is the node whose index in the given list is the key's hash modulo the list's size. Use"
                    + " the given hasher and Long.remainderUnsigned, and keep an unchanged copy of the list.",
            hintFor = "owner")
    void modulo(HashingSolution solution) {
        Comparison.modulo(solution);
        TableHasher hasher = new TableHasher().place("six", 6).place("eight", 8).place("last", -1);
        Partitioner two = solution.modulo(hasher, List.of("B", "A"));
        Partitioner three = solution.modulo(hasher, List.of("B", "A", "C"));
        Require.equal("owner", "With the nodes [B, A, C], owner() of a key with hash 8", "C", three.owner("eight"));
        Require.equal("owner", "With the nodes [B, A, C], owner() of a key with hash -1, the largest unsigned value,", "B",
                three.owner("last"));
        Require.equal("moved", "moved() for the keys with hashes 6, 8 and -1, the largest unsigned value,", 2,
                solution.moved(two, three, List.of("six", "eight", "last")));
    }

    @Test
    @Check(id = "P11", title = "Rendezvous hashing: three bids for one key")
    void rendezvous(HashingSolution solution) {
        Comparison.rendezvous(solution);
        TableHasher bids = new TableHasher().place("A/key", 5).place("B/key", 5).place("C/key", -1);
        Rendezvous rendezvous = solution.rendezvous(bids, List.of("B", "C", "A"));
        Require.equal("rendezvous", "owner() if A and B bid 5 and C bids -1, the largest unsigned value,", "C", rendezvous.owner("key"));
        Require.equal("rendezvous", "The result of top(key, 2)", List.of("C", "A"), rendezvous.top("key", 2));
    }

    /** Adds a key named "at N" for each position N. */
    private static TableHasher withKeys(TableHasher hasher, long... positions) {
        for (long position : positions) {
            hasher.place("at " + position, position);
        }
        return hasher;
    }

    private static void requireOwner(String points, Ring ring, long position, String owner) {
        Require.equal("owner", "The result of owner()",
                points + ", owner() of the key at " + position, owner,
                ring.owner("at " + position));
    }

    @Test
    @Check(
            id = "P12",
            title = "Positions are unsigned",
            hint = "Read every position as unsigned, both when you sort the points and when you search them. After"
                    + " the last point comes the first.",
            hintFor = "owner")
    void unsigned(HashingSolution solution) {
        TableHasher hasher = new TableHasher().place("A#0", 100).place("B#0", Long.MIN_VALUE).place("C#0", -100);
        Ring ring = solution.ring(withKeys(hasher, 50, 200, -200, -50), 1);
        List.of("C", "A", "B").forEach(ring::add);
        String points = "With A at 100, B at " + Long.MIN_VALUE + " and C at -100";
        requireOwner(points, ring, 50, "A");
        requireOwner(points, ring, 200, "B");
        requireOwner(points, ring, -200, "C");
        requireOwner(points, ring, -50, "A");
    }

    @Test
    @Check(
            id = "P13",
            title = "A node has vnodesPerWeight * weight points until it leaves",
            hint = "Point i of a node is at hash(node + \"#\" + i), for each i below vnodesPerWeight * weight."
                    + " After remove(), no lookup may find any of them.",
            hintFor = "owner")
    void weights(HashingSolution solution) {
        TableHasher hasher = new TableHasher();
        for (int i = 0; i < 6; i++) {
            withKeys(hasher.place("A#" + i, 100 * i + 20).place("B#" + i, 100 * i + 70), 100 * i + 10, 100 * i + 60);
        }
        Ring ring = solution.ring(hasher, 2);
        ring.add("A", 3);
        ring.add("B", 3);
        String points = "With A's 2 * 3 points at 20, 120, ..., 520 and B's at 70, 170, ..., 570";
        for (int i = 0; i < 6; i++) {
            requireOwner(points, ring, 100 * i + 10, "A");
            requireOwner(points, ring, 100 * i + 60, "B");
        }
        ring.remove("A");
        for (int i = 0; i < 6; i++) {
            requireOwner("After remove(\"A\") has left only B on the ring", ring, 100 * i + 10, "B");
        }
    }

    @Test
    @Check(
            id = "P14",
            title = "Any string can be the name of a node",
            hint = "Store each point with its node's whole name, and compare names with equals. A name may contain"
                    + " '#' or start with another name.",
            hintFor = "owner")
    void names(HashingSolution solution) {
        TableHasher hasher = new TableHasher().place("a#0", 100).place("a#b#0", 200).place("Z#0", 300);
        Ring ring = solution.ring(withKeys(hasher, 50, 150), 1);
        List.of("a#b", "Z", "a").forEach(ring::add);
        Require.equal("nodes", "The result of nodes()", List.of("Z", "a", "a#b"), ring.nodes());
        requireOwner("With \"a\" at 100, \"a#b\" at 200 and \"Z\" at 300", ring, 150, "a#b");
        ring.remove(Inputs.copy("a"));
        Require.equal("nodes", "The result of nodes() after remove(\"a\")", List.of("Z", "a#b"), ring.nodes());
        requireOwner("After remove(\"a\"), with \"a#b\" at 200 and \"Z\" at 300", ring, 50, "a#b");
    }

    @Test
    @Check(
            id = "P15",
            title = "A shared position keeps all its nodes",
            hint = "Keep every node that has a point at a position. The smallest name by String.compareTo owns it,"
                    + " so \"Z\" comes before \"a\".",
            hintFor = "owner")
    void sharedPosition(HashingSolution solution) {
        TableHasher hasher = new TableHasher().place("Z#0", 7).place("a#0", 7).place("b#0", 7).place("c#0", 9);
        Ring ring = solution.ring(withKeys(hasher, 5), 1);
        List.of("Z", "b", "a", "c").forEach(ring::add);
        requireOwner("With Z, a and b at 7, and c at 9", ring, 5, "Z");
        ring.remove("a");
        requireOwner("After remove(\"a\"), with Z and b at 7, and c at 9", ring, 5, "Z");
        ring.remove("Z");
        requireOwner("After remove(\"Z\"), with b at 7 and c at 9", ring, 5, "b");
    }

    @Test
    @Check(id = "P16", title = "A node that leaves gives its arc to the next node")
    void arcOfLeavingNode(HashingSolution solution) {
        Ring ring = solution.ring(drawing(), 1);
        Require.equal("arcs", "The result of add() for the first node", List.of(), ring.add("A"));
        ring.add("B");
        ring.add("C");
        Require.equal("arcs", "With A at 100, B at 200 and C at 300, the result of remove(\"B\")",
                List.of(new Arc(100, 200, "B", "C")), ring.remove(Inputs.copy("B")));
        Require.equal("arcs", "With A at 100 and C at 300, the result of remove(\"A\")",
                List.of(new Arc(300, 100, "A", "C")), ring.remove("A"));
        Require.equal("arcs", "The result of remove() for the last node", List.of(), ring.remove("C"));
    }

    @Test
    @Check(id = "P17", title = "The arcs of two adjacent points, one of them across zero")
    void adjacentPoints(HashingSolution solution) {
        Ring ring = solution.ring(
                new TableHasher().place("A#0", 300).place("A#1", 400).place("B#0", 100).place("B#1", 200), 2);
        ring.add("A");
        List<Arc> joined = ring.add("B");
        List<Arc> left = ring.remove("B");
        for (long position : new long[] {401, -1, 0, 100, 101, 200}) {
            ArcRules.requireAt(position, true, joined, "A", "B");
            ArcRules.requireAt(position, false, left, "B", "A");
        }
        for (long position : new long[] {201, 400}) {
            ArcRules.requireAt(position, true, joined, "A", "A");
            ArcRules.requireAt(position, false, left, "A", "A");
        }
    }

    @Test
    @Check(id = "P18", title = "At a shared position, an arc moves only with its owner")
    void arcsOfSharedPosition(HashingSolution solution) {
        Ring ring = solution.ring(drawing().place("D#0", 200), 1);
        List.of("A", "B", "C").forEach(ring::add);
        Require.equal("arcs", "add(\"D\") at 200, which B keeps as the smaller name,", List.of(), ring.add("D"));
        Require.equal("arcs", "With A at 100, B and D at 200 and C at 300, the result of remove(\"B\")",
                List.of(new Arc(100, 200, "B", "D")), ring.remove("B"));
        Require.equal("arcs", "With A at 100, D at 200 and C at 300, the result of add(\"B\") at 200",
                List.of(new Arc(100, 200, "D", "B")), ring.add("B"));
        Require.equal("arcs", "remove(\"D\"), which does not own its position,", List.of(), ring.remove("D"));
        ArcRules.requireNoRepeats(solution);
    }

    @Test
    @Check(id = "P19", title = "The preference list skips repeated nodes and nodes that own nothing")
    void replicasOfSeveralPoints(HashingSolution solution) {
        Ring ring = solution.ring(drawing().place("B#1", 250).place("D#0", 300), 1);
        ring.add("B", 2);
        List.of("A", "C", "D").forEach(ring::add);
        Require.equal("replicas", "With A at 100, B at 200 and 250, and C and D at 300, replicas(key at 150, 4)",
                List.of("B", "C", "A"), ring.replicas("middle", 4));
        ring.remove("C");
        Require.equal("replicas", "After remove(\"C\") has left the position 300 to D, replicas(key at 150, 4)",
                List.of("B", "D", "A"), ring.replicas("middle", 4));
    }

    @Test
    @Check(id = "P20", title = "The capacity is exact, even for large numbers")
    void exactCapacity(HashingSolution solution) {
        BoundedLoad loads = solution.boundedLoad(ringOrStandIn(solution, drawing()), 10);
        Require.equal("capacity", "capacity(50, 1) at 10 %", 55L, loads.capacity(50, 1));
        Require.equal("capacity", "capacity(10^11, 10^8) at 10 %", 1_100L,
                loads.capacity(100_000_000_000L, 100_000_000));
    }

    /** Your ring, or the testbed's if yours has no preference lists yet. */
    private static Ring ringOrStandIn(HashingSolution solution, TableHasher hasher) {
        boolean isUnwritten = Unwritten.stops(() -> {
            Ring ring = solution.ring(drawing().place("key", 50), 1);
            ring.add("A");
            ring.replicas("key", 1);
        });
        return isUnwritten ? new CircleRing(hasher, 1) : solution.ring(hasher, 1);
    }

    /** Assigns four keys at 50 to A, B and C with an epsilon of 25 %. The capacities are 1, 1, 2 and 2. */
    private static BoundedLoad fourKeys(HashingSolution solution) {
        TableHasher hasher = drawing().place("k1", 50).place("k2", 50).place("k3", 50).place("k4", 50);
        BoundedLoad loads = solution.boundedLoad(ringOrStandIn(solution, hasher), 25);
        List.of("A", "B", "C").forEach(loads::addNode);
        Require.equal("placement", "assign(k1), with the preference list [A, B, C],", "A", loads.assign("k1"));
        Require.equal("placement", "assign(k2), with one key on A and a capacity of 1,", "B", loads.assign("k2"));
        Require.equal("placement", "assign(k3), with one key on A and a capacity of 2,", "A", loads.assign("k3"));
        Require.equal("placement", "assign(k4), with two keys on A and a capacity of 2,", "B", loads.assign("k4"));
        return loads;
    }

    @Test
    @Check(id = "P21", title = "A key skips a full node, and stays until it is released")
    void placement(HashingSolution solution) {
        Comparison.boundedLoads(solution);
        BoundedLoad loads = fourKeys(solution);
        Require.equal("placement", "assign(k2) for a key that is already on B", "B", loads.assign("k2"));
        Require.equal("load", "load(\"B\"), which holds k2 and k4,", 2, loads.load("B"));
        loads.release("k2");
        Require.equal("load", "load(\"B\") after release(k2)", 1, loads.load("B"));
        Require.refused("A second release(k2)", NoSuchElementException.class, () -> loads.release("k2"));
    }

    @Test
    @Check(id = "P22", title = "The keys of a node that leaves are placed again, oldest first")
    void leavingNode(HashingSolution solution) {
        BoundedLoad loads = fourKeys(solution);
        Require.equal("membership", "With k1 and k3 on A, two keys on B and a new capacity of 3, removeNode(\"A\")",
                new TreeMap<>(Map.of("k1", "B", "k3", "C")), loads.removeNode(Inputs.copy("A")));
        loads.addNode("A");
        Require.equal("load", "load(\"A\") after A has joined again", 0, loads.load("A"));
        Require.equal("load", "load(\"B\"), which holds k1, k2 and k4,", 3, loads.load("B"));
    }

    @Test
    @Check(id = "P23", title = "Slots stay balanced when nodes join and leave")
    void slotMoves(HashingSolution solution) {
        Comparison.slots(solution);
        SlotLedger ledger = new SlotLedger(solution.slots()); // checks every slot after each change
        List.of("A", "B", "C").forEach(ledger::add);
        ledger.remove("A");
    }

    @Test
    @Check(id = "P24", title = "Jump hash rounds as the published formula does")
    void jumpRounding(HashingSolution solution) {
        Require.equal(
                "jump",
                "bucket(8499058855978563746, 2^21), whose second jump is to 49 * (2^31 / 50176) in double precision,",
                2_097_151,
                solution.jump().bucket(8499058855978563746L, 1 << 21));
    }

    @Test
    @Check(id = "P25", title = "The conventions of modulo: exceptions")
    void moduloConventions(HashingSolution solution) {
        Partitioner modulo = InvalidCalls.made(solution::modulo, new Hash64(), List.of("A"));
        Require.equal("owner", "owner() with the single node A", "A", modulo.owner("key"));
    }

    @Test
    @Check(id = "P26", title = "The conventions of the ring: exceptions and calls of the hasher")
    void ringConventions(HashingSolution solution) {
        Counting hasher = new Counting(new Hash64());
        Require.refused("vnodesPerWeight 0", IllegalArgumentException.class, () -> solution.ring(hasher, 0));
        Ring ring = solution.ring(hasher, 4);
        Require.refused("owner() on an empty ring", IllegalStateException.class, () -> ring.owner("key"));
        ring.add("A");
        Require.refused("Adding a node again", IllegalArgumentException.class, () -> ring.add("A"));
        Require.refused("A weight of 0", IllegalArgumentException.class, () -> ring.add("B", 0));
        Require.refused("Removing an unknown node", NoSuchElementException.class, () -> ring.remove("B"));
        Require.refused("add(null)", NullPointerException.class, () -> ring.add(null));
        Require.refused("owner(null)", NullPointerException.class, () -> ring.owner(null));
        hasher.requireCalls(4, () -> ring.add("B"), "add() called the hasher more often than the node has points.");
        hasher.requireCalls(1, () -> ring.owner("key"), "owner() called the hasher more than once.");
        hasher.requireCalls(4, () -> ring.remove("B"), "remove() called the hasher more often than the node has points.");
    }

    @Test
    @Check(id = "P27", title = "The conventions of replicas: exceptions and calls of the hasher")
    void replicaConventions(HashingSolution solution) {
        Counting hasher = new Counting(drawing());
        Ring ring = solution.ring(hasher, 1);
        Require.refused("replicas() on an empty ring", IllegalStateException.class, () -> ring.replicas("middle", 1));
        List.of("A", "B", "C").forEach(ring::add);
        Require.refused("replicas(key, 0)", IllegalArgumentException.class, () -> ring.replicas("middle", 0));
        hasher.requireCalls(1, () -> ring.replicas("middle", 3), "replicas() called the hasher more than once.");
    }

    @Test
    @Check(id = "P28", title = "The conventions of bounded loads: exceptions")
    void boundedLoadConventions(HashingSolution solution) {
        InvalidCalls.boundedLoads(solution, new Hash64());
        BoundedLoad loads = solution.boundedLoad(new CircleRing(new Hash64(), 1), 25);
        Require.refused("assign() without nodes", IllegalStateException.class, () -> loads.assign("key"));
        loads.addNode("A");
        loads.assign("key");
        Require.refused("Adding a node again", IllegalArgumentException.class, () -> loads.addNode("A"));
        Require.refused("Removing an unknown node", NoSuchElementException.class, () -> loads.removeNode("B"));
        Require.refused("Removing the last node while it holds a key", IllegalStateException.class, () -> loads.removeNode("A"));
    }

    @Test
    @Check(id = "P29", title = "The conventions of the alternatives: exceptions, calls of the hasher and moves")
    void alternativeConventions(HashingSolution solution) {
        Counting hasher = new Counting(new Hash64());
        List<String> nodes = List.of("A", "B", "C");
        Require.refused("bucket(1, 0)", IllegalArgumentException.class, () -> solution.jump().bucket(1, 0));
        Rendezvous rendezvous = InvalidCalls.made(solution::rendezvous, hasher, nodes);
        Require.refused("top(key, 0)", IllegalArgumentException.class, () -> rendezvous.top("key", 0));
        Costs.ofBids(rendezvous, hasher, nodes.size(), "key", 2);
        Require.refused("A table size of 9", IllegalArgumentException.class, () -> solution.maglev(hasher, nodes, 9));
        InvalidCalls.slots(solution.slots());
        SlotLedger ledger = new SlotLedger(solution.slots());
        ledger.add("A");
        ledger.remove("A");
    }
}
