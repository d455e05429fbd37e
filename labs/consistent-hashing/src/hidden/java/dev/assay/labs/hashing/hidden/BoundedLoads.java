package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.testbed.Capacities;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Bounded loads, on the tests' own ring: a broken ring has cost its points elsewhere. */
@Part(id = "E", title = "Bounded loads")
final class BoundedLoads {
    private static final List<Integer> PERCENTS = List.of(1, 5, 10, 15, 25, 30, 60, 100);

    /** The definition: which key is where, placed by walking. */
    private static final class Book {
        private final HashingSolution solution;
        private final BookRing ring;
        private final int percent;
        private final Map<String, String> places = new LinkedHashMap<>();
        private final Map<String, Integer> loads = new TreeMap<>();

        Book(HashingSolution solution, Hasher hasher, int vnodes, int percent) {
            this.solution = solution;
            this.ring = new BookRing(hasher, vnodes);
            this.percent = percent;
        }

        static long capacity(long keys, int nodes, int percent) {
            BigInteger[] parts = BigInteger.valueOf(100L + percent).multiply(BigInteger.valueOf(keys))
                    .divideAndRemainder(BigInteger.valueOf(100L * nodes));
            return parts[0].longValueExact() + parts[1].signum();
        }

        void addNode(String node) {
            ring.add(node);
            loads.put(node, 0);
        }

        String assign(String key) {
            return places.containsKey(key) ? places.get(key) : place(key, places.size() + 1);
        }

        private String place(String key, int keys) {
            BoundedLoad unused = solution.boundedLoad(new BookRing(new Hash64(), 1), percent);
            long capacity = Capacities.tolerated(unused, percent, keys, loads.size());
            for (String node : ring.replicas(key, loads.size())) {
                if (loads.get(node) < capacity) {
                    loads.merge(node, 1, Integer::sum);
                    places.put(key, node);
                    return node;
                }
            }
            throw new IllegalStateException(
                    "the ring of the test has a node without a point of its own: draw other names");
        }

        void release(String key) {
            loads.merge(places.remove(key), -1, Integer::sum);
        }

        Map<String, String> removeNode(String node) {
            ring.remove(node);
            loads.remove(node);
            Map<String, String> moves = new LinkedHashMap<>();
            for (String key : List.copyOf(places.keySet())) {
                if (places.get(key).equals(node)) {
                    moves.put(key, place(key, places.size()));
                }
            }
            return moves;
        }
    }

    private static void loads(String when, Book book, BoundedLoad loads) {
        book.loads.forEach((node, load) ->
                Require.matches(
                        "load",
                        FixedText.of(when, ", load() did not return the number of keys assigned to the node."),
                        FixedText.of(when, ", the load of a node"),
                        load,
                        loads.load(node)));
    }

    @Test
    @Check(
            id = "E1",
            title = "The capacity is exact, and no node is filled above it",
            points = 1,
            keeps = "the limits of each argument, and the bound stated without the placement rule")
    void capacity(HashingSolution solution, Schedules schedules) {
        for (int percent : new int[] {1, 5, 10, 15, 25, 30, 60, 100, 9_999, 10_000}) {
            BoundedLoad loads = solution.boundedLoad(new BookRing(new Hash64(), 8), percent);
            for (int nodes : new int[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 50_000_000, Integer.MAX_VALUE}) {
                for (long keys : new long[] {
                    0,
                    1,
                    2,
                    3,
                    5,
                    7,
                    10,
                    11,
                    13,
                    20,
                    31,
                    50,
                    64,
                    99,
                    100,
                    101,
                    500,
                    1_000,
                    12_345,
                    999_999,
                    21_474_837,
                    300_000_000,
                    1_000_000_000,
                    999_999_999_999L,
                    1_000_000_000_000L
                }) {
                    Require.matches(
                            "capacity",
                            "capacity() did not return (1 + epsilon) * keys / nodes, computed exactly and rounded up.",
                            "The capacity for " + keys + " keys on " + nodes + " nodes at " + percent + " %",
                            Book.capacity(keys, nodes, percent),
                            loads.capacity(keys, nodes));
                }
            }
        }
        schedules.forEach(schedule -> {
            for (int round = 0; round < 5; round++) {
                fill(solution, schedule.part("fill", round), 3 + 2 * round, PERCENTS.get(round));
            }
        });
    }

    private static void fill(HashingSolution solution, Schedule schedule, int nodes, int percent) {
        BoundedLoad loads = solution.boundedLoad(new BookRing(Inputs.hasher(schedule), 20), percent);
        List<String> names = Inputs.nodes(schedule, nodes);
        names.forEach(loads::addNode);
        long placed = 0;
        for (String key : Inputs.keys(schedule, 100 * (nodes / 2))) {
            String node = loads.assign(key);
            placed++;
            Require.that("placement",
                    node != null && names.contains(node) && loads.load(node) <= Book.capacity(placed, nodes, percent),
                    "A key was assigned to a node that was already full, or to no node at all.",
                    "After " + placed + " keys on " + nodes + " nodes at " + percent
                            + " %, a node holds more than the capacity of " + Book.capacity(placed, nodes, percent)
                            + ".");
        }
        long held = 0;
        for (String name : names) {
            held += loads.load(name);
        }
        Require.matches(
                "load",
                "After a series of assign() calls, the results of load() did not add up to the number of assigned"
                        + " keys.",
                "The sum of the loads after " + placed + " keys were assigned",
                placed,
                held);
    }

    @Test
    @Check(
            id = "E2",
            title = "A key goes to the first node of its preference list that is not full",
            points = 5,
            schedules = 20,
            keeps = "placement alone, so that it earns points before nodes can leave")
    void placement(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("requests");
            int percent = Draw.from(random, PERCENTS);
            Hasher hasher = Inputs.hasher(schedule);
            BoundedLoad loads = solution.boundedLoad(new BookRing(hasher, 20), percent);
            Book book = new Book(solution, hasher, 20, percent);
            List<String> outside = new ArrayList<>(Inputs.keys(schedule, 300));
            for (String key : outside.subList(0, 20)) { // refused, so they must not count
                Refusals.attempt("Assigning a key without nodes", IllegalStateException.class, () -> loads.assign(key));
                Refusals.attempt("Releasing an unknown key", NoSuchElementException.class, () -> loads.release(key));
            }
            for (String node : Inputs.nodes(schedule, 2 + random.nextInt(8))) {
                loads.addNode(node);
                book.addNode(node);
            }
            List<String> inside = new ArrayList<>();
            for (int request = 0; request < 300; request++) {
                if (inside.isEmpty() || random.chance(650)) {
                    String key = outside.removeLast();
                    Require.matches(
                            "placement",
                            "For a new key, assign() did not return the first node of the key's preference list that"
                                    + " is not full.",
                            "With " + book.places.size() + " keys on " + book.loads.size() + " nodes at " + percent
                                    + " %, the node that assign() returns for a new key",
                            book.assign(key),
                            loads.assign(key));
                    inside.add(key);
                } else {
                    String key = inside.remove(random.nextInt(inside.size()));
                    loads.release(key);
                    book.release(key);
                }
            }
            loads("After 300 requests", book, loads);
        });
    }

    @Test
    @Check(
            id = "E3",
            title = "Only the keys of a node that leaves move; a node that joins moves nothing",
            points = 4,
            schedules = 20,
            keeps = "a read of every key after each change of nodes")
    void membership(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("membership");
            int percent = Draw.from(random, PERCENTS);
            Hasher hasher = Inputs.hasher(schedule);
            BoundedLoad loads = solution.boundedLoad(new BookRing(hasher, 20), percent);
            Book book = new Book(solution, hasher, 20, percent);
            List<String> nodes = Inputs.nodes(schedule, 9);
            for (String node : nodes.subList(0, 6)) {
                loads.addNode(node);
                book.addNode(node);
            }
            List<String> keys = Inputs.keys(schedule, 200);
            for (String key : keys) {
                loads.assign(key);
                book.assign(key);
            }
            loads("After 200 keys", book, loads);
            for (int round = 0; round < 4; round++) {
                String leaver = Draw.from(random, List.copyOf(book.loads.keySet()));
                Map<String, String> moves = Returned.map(
                        "The answer of removeNode", String.class, String.class, loads.removeNode(Inputs.copy(leaver)));
                Map<String, String> expected = book.removeNode(leaver);
                Require.that("membership", moves.keySet().equals(expected.keySet()),
                        "When a node left, the returned map did not contain exactly the keys of that node.",
                        "A node with " + expected.size() + " keys was removed, and removeNode returned a map of "
                                + moves.size()
                                + " keys. The map must contain exactly the keys of the removed node.");
                Require.that(
                        "membership",
                        moves.equals(expected),
                        "removeNode moved a key to the wrong node. It must move the keys in the order in which they"
                                + " were assigned, each to the first node in its preference list that is not full.");
                String joiner = round == 0 ? leaver : nodes.get(5 + round); // one that comes back, then new ones
                loads.addNode(joiner);
                book.addNode(joiner);
                loads("After one node has left and one has joined", book, loads);
                keys = Draw.shuffled(random, keys);
                for (String key : keys.subList(0, 40)) { // whoever comes back is the last; the others keep their rank
                    loads.release(key);
                    book.release(key);
                }
                for (String key : keys) {
                    Require.matches(
                            "membership",
                            "After one node had left and one had joined, assign() did not return the node that the"
                                    + " key must be on. Only the keys of the node that left may move.",
                            "After one node has left and one has joined, the node of an assigned key",
                            book.assign(key),
                            loads.assign(key));
                }
            }
        });
    }

    @Test
    @Check(id = "E4", title = "Assigning a key twice changes nothing, and invalid calls are refused", points = 2)
    void edges(HashingSolution solution) {
        Refusals.require(
                "An epsilon of 0 %",
                IllegalArgumentException.class, () -> solution.boundedLoad(new BookRing(new Hash64(), 8), 0));
        Refusals.require(
                "An epsilon of 10,001 %",
                IllegalArgumentException.class, () -> solution.boundedLoad(new BookRing(new Hash64(), 8), 10_001));
        BoundedLoad loads = solution.boundedLoad(new BookRing(new Hash64(), 8), 25);
        Refusals.require("Assigning a key without nodes", IllegalStateException.class, () -> loads.assign("key"));
        loads.addNode("n1");
        Refusals.require("Releasing an unknown key", NoSuchElementException.class, () -> loads.release("key"));
        Refusals.require("The load of an unknown node", NoSuchElementException.class, () -> loads.load("n2"));
        Refusals.require("Removing an unknown node", NoSuchElementException.class, () -> loads.removeNode("n2"));
        Require.matches(
                "placement",
                "With a single node, assign() did not return that node.",
                "The result of assign() with a single node",
                "n1",
                loads.assign("key"));
        Require.matches(
                "placement",
                "For a key that is already assigned, assign() did not return the node that the key is on.",
                "The result of assign() for a key that is already assigned",
                "n1",
                loads.assign("key"));
        Require.matches(
                "load",
                "After the same key was assigned twice, load() did not count it exactly once.",
                "The load after the same key was assigned twice",
                1,
                loads.load("n1"));
        Refusals.require("Adding a node twice", IllegalArgumentException.class, () -> loads.addNode("n1"));
        Require.matches(
                "load",
                "After addNode() refused a node that was already there, load() of that node had changed.",
                "The load of a node that was added twice",
                1,
                loads.load("n1"));
        Refusals.require("A null ring", NullPointerException.class, () -> solution.boundedLoad(null, 25));
        Refusals.require("Assigning null", NullPointerException.class, () -> loads.assign(null));
        Refusals.require("Releasing null", NullPointerException.class, () -> loads.release(null));
        Refusals.require("The load of null", NullPointerException.class, () -> loads.load(null));
        Refusals.require("Adding a null node", NullPointerException.class, () -> loads.addNode(null));
        Refusals.require("Removing a null node", NullPointerException.class, () -> loads.removeNode(null));
        Refusals.require(
                "Removing the last node while it holds a key",
                IllegalStateException.class,
                () -> loads.removeNode("n1"));
        Require.matches(
                "load",
                "After removeNode() refused to remove the last node, load() of that node had changed.",
                "The load after a refused removal",
                1,
                loads.load("n1"));
        loads.release("key");
        Require.matches(
                "load",
                "After a node's only key was released, load() did not return 0.",
                "The load after the key was released",
                0,
                loads.load("n1"));
        Refusals.require("Releasing a key twice", NoSuchElementException.class, () -> loads.release("key"));
        Require.matches(
                "membership",
                "For the last node, which had no keys, removeNode() did not return an empty map.",
                "The result of removeNode() for the last node, which has no keys,",
                Map.of(),
                Returned.map("The answer of removeNode", String.class, String.class, loads.removeNode("n1")));
        Refusals.require("The load of a node that has left", NoSuchElementException.class, () -> loads.load("n1"));
        Refusals.require(
                "Assigning a key after the last node has left", IllegalStateException.class, () -> loads.assign("key"));
        loads.addNode("n3");
        Require.matches(
                "placement",
                "After the last node had left and another had joined, assign() did not return the new node.",
                "The result of assign() after another node has joined",
                "n3",
                loads.assign("key"));
    }

    @Test
    @Check(
            id = "E5",
            title = "No key is lost or misplaced while keys and nodes come and go at random",
            points = 4,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "BoundedLoadStress#placement", schedules = 80)
    void histories() {}

    @Test
    @Check(
            id = "E6",
            title = "The capacity is exact for random numbers of any size",
            points = 1,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "BoundedLoadStress#capacity", schedules = 3)
    void randomCapacities() {}
}
