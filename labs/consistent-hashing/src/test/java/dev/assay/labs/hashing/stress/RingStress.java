package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.ArcRules;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Random changes of a ring, with all of its answers checked after each. */
@Part(id = Part.STRESS, title = "Stress")
final class RingStress {
    @Test
    @Check(id = "X1", title = "Nodes join and leave a ring at random", schedules = 15)
    @GradedIn(part = "B")
    @GradedIn(part = "C")
    @GradedIn(part = "D", others = true)
    void changes(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CallLog.run(log -> WorkloadPart.run("B", () -> {
            RandomStream random = schedule.stream("changes");
            Hasher hasher = Hashers.draw(schedule);
            int vnodes = Draw.oneOf(random, 1, 1, 2, 3, 12);
            List<String> names = Inputs.nodes(schedule, Draw.oneOf(random, 2, 4, 9));
            List<String> keys = new ArrayList<>(Inputs.keys(schedule, 5));
            keys.addAll(List.of("", names.getFirst() + "#0"));
            log.add("a ring with vnodesPerWeight", vnodes);
            Ring ring = solution.ring(hasher, vnodes);
            Circle circle = Circle.EMPTY;
            for (int step = 0; step < 14; step++) {
                if (random.chance(300)) {
                    misuse(ring, circle, log, random);
                }
                String node = Inputs.copy(Draw.from(random, names));
                boolean joins = !circle.nodes().contains(node);
                int weight = Draw.oneOf(random, 1, 1, 2, 3);
                Circle next = joins ? circle.with(node, vnodes * weight, hasher) : circle.without(node);
                log.add(joins ? "add" : "remove", joins ? new Object[] {node, weight} : new Object[] {node});
                List<Arc> arcs = joins ? ring.add(node, weight) : ring.remove(node);
                lookups(ring, next, hasher, keys, random);
                Circle before = circle;
                WorkloadPart.run(
                        "C", () -> arcs(Returned.list("The list of arcs", Arc.class, arcs), joins, before, next));
                circle = next;
            }
        })));
    }

    private static void lookups(Ring ring, Circle circle, Hasher hasher, List<String> keys, RandomStream random) {
        Require.matches(
                "nodes",
                "After calls of add() and remove(), nodes() did not return exactly the nodes on the ring, in"
                        + " ascending order.",
                "The result of nodes()",
                circle.nodes(),
                Returned.list("nodes()", String.class, ring.nodes()));
        if (circle.points().isEmpty()) {
            return;
        }
        String points = "With " + circle.shown() + ", ";
        for (String key : keys) {
            List<String> walk = circle.walkFrom(hasher.hash(key));
            String where = " of the key at " + Long.toUnsignedString(hasher.hash(key));
            Require.matches(
                    "owner",
                    "After calls of add() and remove(), owner() did not return the node of the first point at or"
                            + " after the key, among the nodes that are now on the ring.",
                    points + "owner()" + where,
                    walk.getFirst(),
                    ring.owner(key));
            int count = Draw.oneOf(random, 1, 2, 3, 3, 5, Integer.MAX_VALUE);
            WorkloadPart.run(
                    "D",
                    () -> Require.matches(
                            "replicas",
                            "replicas() did not return the owners of the points from the first point at or after the"
                                    + " key onwards, clockwise and each node once.",
                            points + "replicas(key, " + count + ")" + where,
                            walk.subList(0, Math.min(count, walk.size())),
                            Returned.list("replicas()", String.class, ring.replicas(key, count))));
        }
    }

    private static void arcs(List<Arc> arcs, boolean joins, Circle before, Circle after) {
        boolean isOnlyNode = before.points().isEmpty() || after.points().isEmpty();
        ArcRules.requireCount(
                arcs, Math.abs(after.points().size() - before.points().size()), isOnlyNode);
        if (isOnlyNode) {
            return;
        }
        Set<Long> edges = new TreeSet<>(List.of(-1L));
        (joins ? after : before).points().forEach(point -> edges.add(point.position()));
        arcs.forEach(arc -> edges.addAll(List.of(arc.fromExclusive(), arc.toInclusive())));
        for (long edge : edges) {
            for (long position : new long[] {edge, edge + 1}) {
                ArcRules.requireAt(position, joins, arcs, before.ownerAt(position), after.ownerAt(position));
            }
        }
    }

    private static void misuse(Ring ring, Circle circle, CallLog log, RandomStream random) {
        log.add("some calls that must be refused");
        int tooFew = Draw.oneOf(random, 0, -1, Integer.MIN_VALUE);
        Require.refused("A weight below 1", IllegalArgumentException.class, () -> ring.add("stranger", tooFew));
        Require.refused("Removing an unknown node", NoSuchElementException.class, () -> ring.remove("stranger"));
        Require.refused("Adding a null node", NullPointerException.class, () -> ring.add(null, 1));
        if (circle.points().isEmpty()) {
            Require.refused("owner() on an empty ring", IllegalStateException.class, () -> ring.owner("key"));
            WorkloadPart.run(
                    "D",
                    () -> Require.refused(
                            "replicas() on an empty ring", IllegalStateException.class, () -> ring.replicas("key", 1)));
            return;
        }
        String node = Draw.from(random, circle.nodes());
        Require.refused("Adding a node again", IllegalArgumentException.class, () -> ring.add(node, 4));
        WorkloadPart.run(
                "D",
                () -> Require.refused(
                        "A count below 1", IllegalArgumentException.class, () -> ring.replicas("key", tooFew)));
        Require.refused("Removing a null node", NullPointerException.class, () -> ring.remove(null));
        Require.refused("owner(null)", NullPointerException.class, () -> ring.owner(null));
        WorkloadPart.run(
                "D",
                () -> Require.refused("replicas(null, 1)", NullPointerException.class, () -> ring.replicas(null, 1)));
    }

    @Test
    @Check(id = "X2", title = "A ring's arguments, and the cost of its lookups")
    void costs(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            for (int vnodes : List.of(0, -1 - schedule.stream("points").nextInt(100))) {
                Require.refused(
                        "A ring with fewer than 1 point per weight",
                        "A ring with vnodesPerWeight " + vnodes,
                        IllegalArgumentException.class,
                        () -> solution.ring(hasher, vnodes));
            }
            Require.refused("A ring with a null hasher", NullPointerException.class, () -> solution.ring(null, 1));
            Costs.ofLookups(solution, hasher);
            Costs.ofReplicas(solution, hasher);
        });
    }
}
