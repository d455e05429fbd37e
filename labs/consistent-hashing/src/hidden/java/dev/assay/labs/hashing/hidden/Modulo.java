package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What everybody tries first, and why it breaks. */
@Part(id = "A", title = "Modulo")
final class Modulo {
    @Test
    @Check(
            id = "A1",
            title = "The owner of a key is the node at hash modulo n",
            points = 2,
            schedules = 10,
            hint = "The owner is the node whose index in the given list is the key's hash modulo the list's size. Use"
                    + " the given hasher and Long.remainderUnsigned, and keep an unchanged copy of the list.",
            hintFor = "owner")
    void owner(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> nodes =
                    Inputs.nodes(schedule, 1 + schedule.stream("count").nextInt(12));
            if (schedule.stream("repeated").chance(500)) {
                nodes.add(nodes.getFirst());
            }
            Partitioner modulo = solution.modulo(hasher, nodes);
            for (String key : Inputs.keys(schedule, 300)) {
                int index = (int) Long.remainderUnsigned(hasher.hash(key), nodes.size());
                Require.matches(
                        "owner",
                        "The modulo partitioner's owner() did not return the node whose index is the key's unsigned"
                                + " hash modulo the number of nodes.",
                        "Among " + nodes.size() + " nodes, the owner of a key that hashes to " + hasher.hash(key)
                                + ", read as unsigned,",
                        nodes.get(index),
                        modulo.owner(key));
            }
            List<String> changed = new ArrayList<>(nodes);
            Partitioner kept = solution.modulo(hasher, changed);
            String before = kept.owner("key");
            changed.addFirst("newcomer");
            Require.matches(
                    "owner",
                    "The modulo partitioner's owner() changed its result after the caller had changed the list of"
                            + " nodes. The partitioner must keep its own copy.",
                    "After the caller has changed the list that it had passed, the owner of a key",
                    before,
                    kept.owner("key"));
        });
        Refusals.require("A partitioner without nodes", IllegalArgumentException.class,
                () -> solution.modulo(new Hash64(), List.of()));
        Refusals.require("owner(null)", NullPointerException.class,
                () -> solution.modulo(new Hash64(), List.of("a")).owner(null));
        Refusals.require("A null hasher", NullPointerException.class, () -> solution.modulo(null, List.of("a")));
        Refusals.require("A null list of nodes", NullPointerException.class, () -> solution.modulo(new Hash64(), null));
    }

    @Test
    @Check(
            id = "A2",
            title = "From four nodes to five, four keys in five move; from four to three, three in four",
            points = 2,
            keeps = "the share of keys that modulo moves, which motivates the ring")
    void movedShare(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> keys = Inputs.keys(schedule, 20_000);
            List<String> nodes = Inputs.nodes(schedule, 5);
            Partitioner three = solution.modulo(hasher, nodes.subList(0, 3));
            Partitioner four = solution.modulo(hasher, nodes.subList(0, 4));
            Partitioner five =
                    solution.modulo(hasher, nodes.stream().map(Inputs::copy).toList());
            // Seven standard deviations: 7 * sqrt(.8 * .2 / 20,000) = .0198, 7 * sqrt(.75 * .25 / 20,000) = .0214.
            share("From 4 nodes to 5", solution.moved(four, five, keys), keys.size(), 800, 20);
            share("From 4 nodes to 3", solution.moved(four, three, keys), keys.size(), 750, 22);
            Require.matches(
                    "moved",
                    "moved() did not return 0 when the same partitioner was passed as before and after.",
                    "The number of keys that move when nothing changes",
                    0,
                    solution.moved(four, four, keys));
        });
    }

    private static void share(String what, int moved, int keys, int permille, int tolerance) {
        long found = moved * 1000L / keys;
        Require.that("moved", Math.abs(found - permille) <= tolerance,
                "When the number of nodes changed by one, moved() returned a count far from the expected share of the "
                        + "keys.",
                what + ", about " + permille / 10 + " % of the keys move; moved() says " + found / 10 + " %.");
    }

    @Test
    @Check(
            id = "A3",
            title = "moved() shows that an eleventh node of a ring takes only its share",
            points = 2,
            schedules = 2,
            keeps = "the tests' own ring beside modulo, measured by the same moved()")
    void ringMovesLittle(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> keys = Inputs.keys(schedule, 5_000);
            List<String> nodes = Inputs.nodes(schedule, 11);
            Ring before = new BookRing(hasher, 100);
            Ring after = new BookRing(hasher, 100);
            for (String node : nodes) {
                after.add(node);
                if (!node.equals(nodes.getLast())) {
                    before.add(node);
                }
            }
            int moved = solution.moved(before, after, keys);
            // A share of 1/11 at 100 points a node stays below 15.3 % with probability 1 - 10^-9; key sampling adds the
            // rest.
            Require.that("moved", moved > 0 && moved * 100L <= keys.size() * 17L,
                    "When an eleventh node joined a ring, moved() returned 0 or far more than the expected 9 % of the "
                            + "keys.",
                    "From 10 nodes to 11 on a ring, " + moved * 100L / keys.size()
                            + " % of the keys move; it should be about 9 %.");
        });
    }

    @Test
    @Check(
            id = "A4",
            title = "owner() and moved() for random hashers and confusable names",
            points = 2,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "PartitionerStress#modulo", schedules = 40)
    void randomInputs() {}
}
