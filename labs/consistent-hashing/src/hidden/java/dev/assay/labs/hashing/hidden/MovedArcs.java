package dev.assay.labs.hashing.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.ArcRules;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.RingRules;
import dev.assay.labs.hashing.testbed.TableHasher;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What add and remove say about the arcs whose owner changes. */
@Part(id = "C", title = "Arcs that move")
final class MovedArcs {
    private static final String RULE = "arcs";

    @Test
    @Check(
            id = "C1",
            title = "The arcs of nine changes on a fixed example ring",
            points = 3,
            keeps = "a drawing, whose sentences name the arcs")
    void drawnRing(HashingSolution solution) {
        TableHasher drawing = new TableHasher()
                .place("A#0", 100)
                .place("A#1", 500)
                .place("B#0", 200)
                .place("B#1", -200)
                .place("C#0", 300)
                .place("C#1", 350)
                .place("D#0", 50)
                .place("D#1", 400)
                .place("E#0", 500)
                .place("E#1", -10);
        Ring ring = solution.ring(drawing, 2);
        arcs(ring, true, "A");
        arcs(ring, true, "B", new Arc(100, 200, "A", "B"), new Arc(500, -200, "A", "B"));
        arcs(ring, true, "C", new Arc(200, 300, "A", "C"), new Arc(300, 350, "A", "C"));
        arcs(ring, true, "D", new Arc(-200, 50, "A", "D"), new Arc(350, 400, "A", "D"));
        arcs(ring, true, "E", new Arc(-200, -10, "D", "E"));
        arcs(ring, false, "A", new Arc(50, 100, "A", "B"), new Arc(400, 500, "A", "E"));
        arcs(ring, false, "D", new Arc(-10, 50, "D", "B"), new Arc(350, 400, "D", "E"));
        arcs(ring, false, "B", new Arc(-10, 200, "B", "C"), new Arc(500, -200, "B", "E"));
        arcs(ring, false, "C", new Arc(-10, 300, "C", "E"), new Arc(300, 350, "C", "E"));
    }

    /** Compares arcs, merged where neighbours have the same source and target. */
    private static void arcs(Ring ring, boolean joins, String node, Arc... expected) {
        List<Arc> arcs = ArcRules.returned(joins ? ring.add(node) : ring.remove(Inputs.copy(node)));
        String when = "When " + node + (joins ? " joins" : " leaves") + " the drawn ring, ";
        Set<Arc> merged = new HashSet<>(merged(arcs));
        for (Arc arc : merged(List.of(expected))) {
            Require.that(RULE, merged.remove(arc),
                    FixedText.of(joins ? "Adding" : "Removing",
                            " a node did not return the right arc for a part of the circle that moved."),
                    when + ArcRules.shown(arc) + " changes from " + arc.source() + " to " + arc.target()
                            + ", but the returned list does not have that arc.");
        }
        for (Arc arc : merged) {
            throw Violation.of(RULE,
                    FixedText.of(joins ? "Adding" : "Removing", " a node returned an arc that did not move."),
                    when + "the returned list says that " + ArcRules.shown(arc) + " changes from " + arc.source()
                            + " to "
                            + arc.target() + ", but that arc did not move in this way.");
        }
    }

    private static List<Arc> merged(List<Arc> arcs) {
        List<Arc> merged = new ArrayList<>(arcs);
        for (boolean again = true; again; ) {
            again = false;
            for (Arc one : merged) {
                for (Arc next : merged) {
                    if (one != next && one.toInclusive() == next.fromExclusive() && same(one.source(), next.source())
                            && same(one.target(), next.target())) {
                        merged.remove(one);
                        merged.remove(next);
                        merged.add(new Arc(one.fromExclusive(), next.toInclusive(), one.source(), one.target()));
                        again = true;
                        break;
                    }
                }
                if (again) {
                    break;
                }
            }
        }
        return merged;
    }

    private static boolean same(String one, String other) {
        return one != null && one.equals(other);
    }

    @Test
    @Check(
            id = "C2",
            title = "Every position changes its owner if and only if it lies in an arc",
            points = 5,
            schedules = 16,
            keeps = "both sides of every point, of which C1 draws a few")
    void everyPosition(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("changes");
            boolean crowded = random.chance(500);
            Hasher hasher = crowded ? RingRules.toleratingTriples(solution, Inputs.hasher(schedule, 9)) : Inputs.hasher(schedule);
            int vnodes = 1 + random.nextInt(20);
            Ring ring = solution.ring(hasher, vnodes);
            BookRing before = new BookRing(hasher, vnodes);
            BookRing after = new BookRing(hasher, vnodes);
            List<String> outside = Inputs.nodes(schedule, 7);
            for (int change = 0; change < 14; change++) {
                boolean joins = after.nodes().isEmpty() || !outside.isEmpty() && random.chance(600);
                String node =
                        joins ? outside.remove(random.nextInt(outside.size())) : Draw.from(random, after.nodes());
                List<Arc> arcs;
                if (joins) {
                    arcs = ArcRules.returned(ring.add(node));
                    after.add(node);
                } else {
                    arcs = ArcRules.returned(ring.remove(Inputs.copy(node)));
                    after.remove(node);
                    outside.add(node);
                }
                arcs = ArcRules.withoutRepeats(arcs, hasher, node, vnodes);
                ArcRules.requireCount(arcs, vnodes, before.nodes().isEmpty() || after.nodes().isEmpty());
                if (!before.nodes().isEmpty() && !after.nodes().isEmpty()) {
                    for (long position : probes(before, after, random)) {
                        ArcRules.requireAt(position, joins, arcs, before.ownerAt(position), after.ownerAt(position));
                    }
                }
                if (joins) {
                    before.add(node);
                } else {
                    before.remove(node);
                }
            }
        });
    }

    private static Set<Long> probes(BookRing before, BookRing after, RandomStream random) {
        Set<Long> probes = new TreeSet<>(List.of(0L, -1L));
        for (BookRing ring : List.of(before, after)) {
            for (BookRing.Point point : ring.points()) {
                probes.addAll(List.of(point.position(), point.position() - 1, point.position() + 1));
            }
        }
        for (int i = 0; i < 200; i++) {
            probes.add(random.nextBits());
        }
        return probes;
    }

    @Test
    @Check(
            id = "C3",
            title = "The keys in the arcs are the keys that move",
            points = 2,
            schedules = 3,
            keeps = "weights above 1, which C2 does not use")
    void keysInArcs(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> nodes = Inputs.nodes(schedule, 7);
            List<String> keys = Inputs.keys(schedule, 3_000);
            Ring ring = solution.ring(hasher, 50);
            nodes.subList(0, 6).forEach(ring::add);
            List<String> before = keys.stream().map(ring::owner).toList();
            List<Arc> joined = ArcRules.returned(ring.add(nodes.getLast(), 3));
            List<String> after = keys.stream().map(ring::owner).toList();
            keysMove("A node of weight 3 joins", hasher, keys, joined, before, after);
            List<Arc> left = ArcRules.returned(ring.remove(nodes.getLast()));
            keysMove("A node of weight 3 leaves", hasher, keys, left, after, keys.stream().map(ring::owner).toList());
        });
    }

    private static void keysMove(
            String what, Hasher hasher, List<String> keys, List<Arc> arcs, List<String> before, List<String> after) {
        int moved = 0;
        int inArcs = 0;
        for (int i = 0; i < keys.size(); i++) {
            long position = hasher.hash(keys.get(i));
            boolean moves = !same(before.get(i), after.get(i));
            long found = arcs.stream().filter(arc -> ArcRules.contains(arc, position)).count();
            moved += moves ? 1 : 0;
            inArcs += found > 0 ? 1 : 0;
            Require.that(RULE, found == (moves ? 1 : 0),
                    moves ? "A key moved, but was not in exactly one arc." : "A key was in an arc, but did not move.",
                    what + ": "
                            + (moves
                                    ? "a key moves that lies in " + found + " arcs; it must be exactly one."
                                    : "a key lies in an arc and does not move."));
        }
        Require.that(RULE, moved > 0 && moved == inArcs, "A node of weight 3 joined or left, and no key moved.",
                what + ", and no key moves.");
    }

    @Test
    @Check(
            id = "C4",
            title = "The whole circle as one arc, and the arcs of points that collide",
            points = 2,
            keeps = "the arc whose two ends are equal, on a fixed example")
    void wholeCircle(HashingSolution solution) {
        TableHasher drawing = new TableHasher().place("A#0", 7).place("B#0", 7).place("C#0", 7);
        Ring ring = solution.ring(drawing, 1);
        arcs(ring, true, "B");
        arcs(ring, true, "A", new Arc(7, 7, "B", "A"));
        if (RingRules.handlesTriples(solution)) { // otherwise B4 charges for it
            arcs(ring, true, "C");
            arcs(ring, false, "C");
        }
        arcs(ring, false, "A", new Arc(7, 7, "A", "B"));
        arcs(ring, false, "B");
    }

    @Test
    @Check(
            id = "C5",
            title = "Arcs stay exact through random histories with weights and collisions",
            points = 4,
            schedules = 0,
            keeps = "random inputs, which find mistakes that no fixed example anticipates")
    @AlsoRuns(stress = "RingStress#arcs", schedules = 100)
    void histories() {}
}
