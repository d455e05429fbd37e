package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Inputs;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/** Random changes of a ring, and its arguments and costs. */
@Part(id = Part.STRESS, title = "Stress")
final class RingStress {
    @Test
    @Check(id = "X11", title = "Owners while nodes join and leave at random", schedules = 15)
    void owners(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> RingHistory.run(solution, schedule, RingHistory.Subject.OWNERS));
    }

    @Test
    @Check(id = "X12", title = "Arcs while nodes join and leave at random", schedules = 15)
    void arcs(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> RingHistory.run(solution, schedule, RingHistory.Subject.ARCS));
    }

    @Test
    @Check(id = "X1", title = "Preference lists while nodes join and leave at random", schedules = 15)
    void changes(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> RingHistory.run(solution, schedule, RingHistory.Subject.REPLICAS));
    }

    @Test
    @Check(id = "X2", title = "A ring's arguments, and the cost of its lookups")
    void costs(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            WorkloadPart.run("B", () -> {
                for (int vnodes : List.of(0, -1 - schedule.stream("points").nextInt(100))) {
                    Require.refused(
                            "A ring with fewer than 1 point per weight",
                            "A ring with vnodesPerWeight " + vnodes,
                            IllegalArgumentException.class,
                            () -> solution.ring(hasher, vnodes));
                }
                Require.refused("A ring with a null hasher", NullPointerException.class, () -> solution.ring(null, 1));
            });
            Ring ring = solution.ring(hasher, 100);
            List<String> nodes = Inputs.nodes(schedule, 20);
            WorkloadPart.run(
                    "B",
                    () -> Require.refused(
                            "owner() on an empty ring", IllegalStateException.class, () -> ring.owner("key")));
            Require.refused("replicas() on an empty ring", IllegalStateException.class, () -> ring.replicas("key", 1));
            nodes.forEach(ring::add);
            for (int tooFew : List.of(0, -1, Integer.MIN_VALUE)) {
                WorkloadPart.run(
                        "B",
                        () -> Require.refused(
                                "A weight below 1", IllegalArgumentException.class, () -> ring.add("new", tooFew)));
                Require.refused("A count below 1", IllegalArgumentException.class, () -> ring.replicas("key", tooFew));
            }
            WorkloadPart.run("B", () -> {
                Require.refused(
                        "Adding a node again", IllegalArgumentException.class, () -> ring.add(nodes.getFirst(), 4));
                Require.refused("Removing an unknown node", NoSuchElementException.class, () -> ring.remove("new"));
                Require.refused("Adding a null node", NullPointerException.class, () -> ring.add(null, 1));
                Require.refused("Removing a null node", NullPointerException.class, () -> ring.remove(null));
                Require.refused("owner(null)", NullPointerException.class, () -> ring.owner(null));
            });
            Require.refused("replicas(null, 1)", NullPointerException.class, () -> ring.replicas(null, 1));
            List<String> all = Returned.list("replicas()", String.class, ring.replicas("key", Integer.MAX_VALUE));
            Require.that(
                    "replicas",
                    all.size() == nodes.size() && all.getFirst().equals(ring.owner("key")),
                    "replicas(key, Integer.MAX_VALUE) did not return all nodes, starting with the key's owner.");
            WorkloadPart.run("B", () -> Costs.ofLookups(solution, hasher));
            Costs.ofReplicas(solution, hasher);
        });
    }
}
