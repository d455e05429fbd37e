package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Preference lists: who else keeps a key. */
@Part(id = "D", title = "Replicas")
final class Replicas {
    private static final String RULE = "replicas";

    private static List<String> replicas(Ring ring, String key, int count) {
        return Returned.list("replicas()", String.class, ring.replicas(key, count));
    }

    @Test
    @Check(
            id = "D1",
            title = "The preference list has the owners of the following points, each once",
            points = 2,
            schedules = 10,
            keeps = "the definition itself, with collisions")
    void preferenceLists(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean crowded = schedule.stream("crowded").chance(500);
            Hasher hasher = crowded ? RingRules.toleratingTriples(solution, Inputs.hasher(schedule, 8)) : Inputs.hasher(schedule);
            Ring ring = solution.ring(hasher, 16);
            BookRing book = new BookRing(hasher, 16);
            for (String node : Inputs.nodes(schedule, 9)) {
                ring.add(node);
                book.add(node);
            }
            for (String key : Inputs.keys(schedule, 60)) {
                for (int count = 1; count <= 5; count++) {
                    Require.matches(
                            RULE,
                            "replicas() did not return the owners of the points from the first point at or after the"
                                    + " key onwards, clockwise and each node once.",
                            "With 9 nodes" + (crowded ? " whose points collide" : "") + ", the first " + count
                                    + " replicas of a key",
                            book.replicas(key, count),
                            replicas(ring, key, count));
                }
            }
        });
    }

    @Test
    @Check(id = "D2", title = "More replicas than nodes, one, none, and an empty ring", points = 2)
    void edges(HashingSolution solution) {
        Hasher hasher = new Hash64();
        Ring ring = solution.ring(hasher, 4);
        Refusals.require("Replicas on an empty ring", IllegalStateException.class, () -> ring.replicas("key", 1));
        BookRing book = new BookRing(hasher, 4);
        for (String node : List.of("n1", "n2", "n3")) {
            ring.add(node);
            book.add(node);
            for (int i = 0; i < 20; i++) {
                String key = "key" + i;
                Require.matches(
                        RULE,
                        "For a count above the number of nodes, replicas() did not return every node once, in"
                                + " clockwise order from the key.",
                        "replicas(key, 10) on a ring of " + book.nodes().size() + " nodes",
                        book.replicas(key, 10),
                        replicas(ring, key, 10));
                Require.matches(
                        RULE,
                        "replicas(key, 1) did not return just the owner of the key.",
                        "The result of replicas(key, 1)",
                        List.of(book.owner(key)),
                        replicas(ring, key, 1));
                Require.matches(
                        RULE,
                        "replicas(key, Integer.MAX_VALUE) did not return every node once, in clockwise order from the"
                                + " key.",
                        "The result of replicas(key, 2^31 - 1)",
                        book.replicas(key, 10),
                        replicas(ring, key, Integer.MAX_VALUE));
            }
        }
        Ring crowd = solution.ring(new TableHasher().place("A#0", 7).place("B#0", 7).place("key", 5), 1);
        crowd.add("A");
        crowd.add("B");
        Require.matches(
                RULE,
                "On a ring whose two nodes share its only position, replicas() did not return just the node that owns"
                        + " that position.",
                "The preference list on a ring whose two nodes share its only position",
                List.of("A"),
                replicas(crowd, "key", 2));
        Refusals.require("replicas(null, 1)", NullPointerException.class, () -> ring.replicas(null, 1));
        Refusals.require("A count of 0 replicas", IllegalArgumentException.class, () -> ring.replicas("key", 0));
        Refusals.require("A count of -1 replicas", IllegalArgumentException.class, () -> ring.replicas("key", -1));
    }

    @Test
    @Check(
            id = "D3",
            title = "When a node leaves, the survivors of a preference list keep their order",
            points = 1,
            schedules = 10,
            keeps = "the property that makes fail-over cheap, stated without the definition")
    void failover(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Ring ring = solution.ring(Inputs.hasher(schedule), 16);
            List<String> nodes = Inputs.nodes(schedule, 8);
            nodes.forEach(ring::add);
            List<String> keys = Inputs.keys(schedule, 100);
            List<List<String>> before =
                    keys.stream().map(key -> replicas(ring, key, 3)).toList();
            ring.remove(nodes.getFirst());
            for (int i = 0; i < keys.size(); i++) {
                List<String> survivors = new ArrayList<>(before.get(i));
                survivors.remove(nodes.getFirst());
                List<String> after = replicas(ring, keys.get(i), 3);
                Require.that(
                        RULE,
                        after.size() == 3 && after.subList(0, survivors.size()).equals(survivors),
                        "After a node was removed, replicas(key, 3) did not start with the key's remaining replicas"
                                + " in their previous order.");
            }
        });
    }

    @Test
    @Check(
            id = "D4",
            title = "Three replicas cost about the same on a large ring",
            points = 2,
            hint = "Find the first point in logarithmic time, and stop walking as soon as you have enough nodes.",
            hintFor = "cost")
    void cost(HashingSolution solution) {
        Costs.ofReplicas(solution, new Hash64());
    }

    @Test
    @Check(
            id = "D5",
            title = "Preference lists stay right through random histories of changes and repeated lookups",
            points = 3,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "RingStress#changes", schedules = 120)
    void histories() {}
}
