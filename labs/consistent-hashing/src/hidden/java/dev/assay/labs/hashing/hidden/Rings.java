package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import dev.assay.labs.hashing.testbed.RingRules;
import dev.assay.labs.hashing.testbed.TableHasher;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/** The ring: the clockwise rule, collisions, virtual nodes, and what a lookup may cost. */
@Part(id = "B", title = "The ring")
final class Rings {
    private static final String OWNER = "owner";

    @Test
    @Check(
            id = "B1",
            title = "The clockwise rule on a fixed example ring, at every boundary of the circle",
            points = 3,
            keeps = "a drawing, whose sentences name the positions")
    void drawnRing(HashingSolution solution) {
        TableHasher drawing = new TableHasher().place("A#0", 100).place("B#0", 200).place("C#0", -1);
        long[] positions = {50, 100, 101, 200, 201, -1, 0, Long.MIN_VALUE, Long.MAX_VALUE, -2};
        for (long position : positions) {
            drawing.place("at " + position, position);
        }
        Ring ring = solution.ring(drawing, 1);
        ring.add("C");
        ring.add("A");
        ring.add("B");
        owners(ring, positions, "A", "A", "B", "B", "C", "C", "A", "C", "C", "C");
        ring.remove("C");
        owners(ring, positions, "A", "A", "B", "B", "A", "A", "A", "A", "A", "A");
        ring.remove("A");
        owners(ring, positions, "B", "B", "B", "B", "B", "B", "B", "B", "B", "B");
    }

    private static void owners(Ring ring, long[] positions, String... owners) {
        for (int i = 0; i < positions.length; i++) {
            Require.matches(
                    OWNER,
                    "For a key on a point, between points or at an end of the circle, owner() did not return the node"
                            + " of the first point at or after the key. Positions are unsigned and wrap around.",
                    "With some or all of the nodes A (at 100), B (at 200) and C (at -1), the owner of the key at "
                            + positions[i],
                    owners[i],
                    ring.owner("at " + positions[i]));
        }
    }

    @Test
    @Check(
            id = "B2",
            title = "Follows the clockwise rule through random changes",
            points = 4,
            schedules = 8,
            keeps = "rings with hundreds of points, where B9 has mostly small ones")
    void randomChanges(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            Hasher hasher = Inputs.hasher(schedule);
            int vnodes = 1 + random.nextInt(48);
            Ring ring = solution.ring(hasher, vnodes);
            BookRing book = new BookRing(hasher, vnodes);
            List<String> outside = Inputs.nodes(schedule, 12);
            List<String> keys = Inputs.keys(schedule, 200);
            for (int change = 0; change < 25; change++) {
                change(ring, book, outside, random, 1);
                Require.matches(
                        "nodes",
                        "After calls of add() and remove(), nodes() did not return exactly the nodes on the ring, in"
                                + " ascending order.",
                        "The list of nodes",
                        book.nodes(),
                        RingRules.nodes(ring));
                agree("after " + (change + 1) + " changes", ring, book, keys);
            }
        });
    }

    /** Adds a node from outside or removes one, of both rings. */
    private static void change(Ring ring, BookRing book, List<String> outside, RandomStream random, int mostWeight) {
        boolean joins = book.nodes().isEmpty() || !outside.isEmpty() && random.nextInt(5) < 3;
        if (joins) {
            String node = outside.remove(random.nextInt(outside.size()));
            int weight = 1 + random.nextInt(mostWeight);
            ring.add(node, weight);
            book.add(node, weight);
        } else {
            String node = Draw.from(random, book.nodes());
            ring.remove(Inputs.copy(node));
            book.remove(node);
            outside.add(node);
        }
    }

    private static void agree(String when, Ring ring, BookRing book, List<String> keys) {
        if (book.nodes().isEmpty()) {
            return;
        }
        for (String key : keys) {
            Require.matches(
                    OWNER,
                    "After calls of add() and remove(), owner() did not return the node of the first point at or"
                            + " after the key, among the nodes that are now on the ring.",
                    "On a ring of " + book.nodes().size() + " nodes, " + when + ", the owner of a key",
                    book.owner(key),
                    ring.owner(key));
        }
    }

    @Test
    @Check(
            id = "B3",
            title = "Ownership depends on the set of nodes, not on history",
            points = 2,
            schedules = 20,
            keeps = "what lets two clients agree, stated without the definition")
    void historyDoesNotMatter(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("order");
            Hasher hasher = RingRules.toleratingTriples(solution, Inputs.hasher(schedule, 10));
            List<String> nodes = Inputs.nodes(schedule, 8);
            List<String> shuffled = Draw.shuffled(random, nodes);
            Ring one = solution.ring(hasher, 20);
            Ring other = solution.ring(hasher, 20);
            nodes.forEach(one::add);
            other.add("a-ghost");
            shuffled.forEach(other::add);
            other.remove("a-ghost");
            for (String key : Inputs.keys(schedule, 300)) {
                Require.matches(
                        "history",
                        "owner() gave different results on two rings that got the same nodes in different orders."
                                + " Ownership must depend only on the set of nodes.",
                        "Ownership must depend on the set of nodes only, not on history. The owner of a key on a ring "
                                + "that got the same nodes in another order",
                        one.owner(key),
                        other.owner(key));
            }
            Require.that(
                    "owner",
                    Inputs.keys(schedule, 300).stream().map(one::owner).distinct().count() > 1,
                    "On a ring of eight nodes, owner() returned the same result for all of 300 keys.");
        });
    }

    @Test
    @Check(
            id = "B4",
            title = "Colliding points: the smallest name owns the position until it leaves",
            points = 3,
            schedules = 10,
            hint = "In add(), keep every node that has a point at a position, even if there are three or more. The"
                    + " smallest name by String.compareTo owns it, and remove() takes out only the node that leaves.",
            hintFor = "owner",
            keeps = "collisions alone, so that a mistake there costs no more than that")
    void collisions(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            Hasher hasher = Inputs.hasher(schedule, 7);
            Ring ring = solution.ring(hasher, 16);
            BookRing book = new BookRing(hasher, 16);
            List<String> outside = Inputs.nodes(schedule, 9);
            List<String> keys = Inputs.keys(schedule, 100);
            for (int change = 0; change < 30; change++) {
                change(ring, book, outside, random, 1);
                agree("many of whose points collide, after " + (change + 1) + " changes", ring, book, keys);
            }
        });
        Require.that(
                OWNER,
                RingRules.handlesTriples(solution),
                "Three nodes shared a position and left one by one, and owner() did not return the smallest remaining name.");
    }

    @Test
    @Check(id = "B5", title = "Invalid arguments are refused, and a refused call changes nothing", points = 2)
    void refusals(HashingSolution solution) {
        Hasher hasher = new Hash64();
        Refusals.require("A ring with vnodesPerWeight 0", IllegalArgumentException.class, () -> solution.ring(hasher, 0));
        Refusals.require("A ring with vnodesPerWeight -1", IllegalArgumentException.class,
                () -> solution.ring(hasher, -1));
        Refusals.require("A null hasher", NullPointerException.class, () -> solution.ring(null, 8));
        Ring ring = solution.ring(hasher, 8);
        BookRing book = new BookRing(hasher, 8);
        Refusals.require("The owner of a key on an empty ring", IllegalStateException.class, () -> ring.owner("key"));
        Refusals.require("Removing a node from an empty ring", NoSuchElementException.class, () -> ring.remove("A"));
        for (String node : List.of("A", "B", "C")) {
            ring.add(node, 2);
            book.add(node, 2);
        }
        Refusals.require("Adding a node again", IllegalArgumentException.class, () -> ring.add("A", 2));
        Refusals.require("Adding a node with a new weight", IllegalArgumentException.class, () -> ring.add("A", 5));
        Refusals.require("A weight of 0", IllegalArgumentException.class, () -> ring.add("D", 0));
        Refusals.require("A negative weight", IllegalArgumentException.class, () -> ring.add("D", -1));
        Refusals.require("Removing a node that is not there", NoSuchElementException.class, () -> ring.remove("D"));
        Refusals.require("Adding a null node", NullPointerException.class, () -> ring.add(null, 1));
        Refusals.require("Removing null", NullPointerException.class, () -> ring.remove(null));
        Refusals.require("The owner of a null key", NullPointerException.class, () -> ring.owner(null));
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            keys.add("key" + i);
        }
        agree("after calls that were refused, which must not change the ring", ring, book, keys);
        Require.matches(
                "nodes",
                "The result of nodes() had changed after calls that were refused. A refused call must change nothing.",
                "The list of nodes after calls that were refused",
                book.nodes(),
                RingRules.nodes(ring));
        ring.remove("A");
        book.remove("A");
        agree("after a node of weight 2 has left", ring, book, keys);
    }

    @Test
    @Check(
            id = "B6",
            title = "A lookup hashes once and takes logarithmic time",
            points = 3,
            hint = "Keep the points sorted between changes, and search them in logarithmic time. Do not copy or scan"
                    + " them in a lookup.",
            hintFor = "cost")
    void cost(HashingSolution solution) {
        Costs.ofLookups(solution, new Hash64());
    }

    @Test
    @Check(
            id = "B7",
            title = "A hundred points per node balance the shares",
            points = 2,
            hint = "Point i of a node is at hash(node + \"#\" + i). Is each of the points on your ring, under the"
                    + " whole name of its node?",
            hintFor = "balance",
            keeps = "the balance as students measure it, stated without the definition")
    void balance(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            double squares = 0;
            for (int round = 0; round < 10; round++) {
                Ring ring = solution.ring(Inputs.hasher(schedule.part("ring", round)), 100);
                List<String> nodes = Inputs.nodes(schedule, 20);
                nodes.forEach(ring::add);
                Map<String, Integer> shares = new HashMap<>();
                for (String key : Inputs.keys(schedule.part("keys", round), 4_000)) {
                    shares.merge(ring.owner(key), 1, Integer::sum);
                }
                for (String node : nodes) {
                    double deviation = shares.getOrDefault(node, 0) / 200.0 - 1;
                    squares += deviation * deviation;
                }
            }
            // Expected: 11.9 % (9.7 % of the arcs' lengths, 6.9 % of sampling keys). More than 17 % has probability
            // 5e-14.
            Require.that("balance", squares / 200 <= 0.17 * 0.17,
                    "With 100 points per node, the shares of the nodes were much less even than expected.",
                    "With 20 nodes of 100 points each, the nodes' shares of the keys deviate by "
                            + Math.round(100 * Math.sqrt(squares / 200)) + " % from the mean; about 12 % is expected.");
        });
    }

    @Test
    @Check(
            id = "B8",
            title = "Weights multiply the points",
            points = 2,
            schedules = 8,
            hint = "A node has vnodesPerWeight * weight points. add() must place all of them, and remove() must use"
                    + " the weight with which the node was added.",
            hintFor = "owner",
            keeps = "weights alone, so that a mistake there costs no more than that")
    void weights(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            Hasher hasher = Inputs.hasher(schedule);
            Ring ring = solution.ring(hasher, 5);
            BookRing book = new BookRing(hasher, 5);
            List<String> outside = Inputs.nodes(schedule, 8);
            List<String> keys = Inputs.keys(schedule, 150);
            for (int change = 0; change < 16; change++) {
                change(ring, book, outside, random, 5);
                agree("whose nodes have weights from 1 to 5, after " + (change + 1) + " changes", ring, book, keys);
            }
        });
    }

    @Test
    @Check(
            id = "B9",
            title = "Owners stay right through random histories of changes and repeated lookups",
            points = 4,
            schedules = 0)
    @AlsoRuns(stress = "RingStress#owners", schedules = 150)
    void histories() {}
}
