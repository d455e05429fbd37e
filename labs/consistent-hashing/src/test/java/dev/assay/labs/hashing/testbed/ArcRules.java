package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the arcs that {@code add} and {@code remove} return must satisfy. */
public final class ArcRules {
    private static final String RULE = "arcs";

    private ArcRules() {}

    /** Copies returned arcs. A graded run drops those that move nothing: repeats, and arcs without two different nodes. */
    public static List<Arc> returned(List<Arc> arcs) {
        List<Arc> copy = Returned.list("The list of arcs", Arc.class, arcs);
        return Conventions.areEnforced()
                ? copy
                : copy.stream().filter(ArcRules::moves).distinct().toList();
    }

    private static boolean moves(Arc arc) {
        return arc.source() != null && arc.target() != null && !arc.source().equals(arc.target());
    }

    /**
     * Requires at most one arc for each point of the node.
     *
     * @param isOnlyNode whether the ring was empty before the change, or is empty after it
     */
    public static void requireCount(List<Arc> arcs, int points, boolean isOnlyNode) {
        Require.that(
                RULE,
                !isOnlyNode || arcs.isEmpty() || !Conventions.areEnforced(),
                "add() of the first node or remove() of the last node returned arcs. The list must be empty.");
        Require.that(
                RULE,
                !Conventions.exceeds(arcs.size(), points, 4L * points),
                "add() or remove() returned more arcs than the node has points.",
                "A node of " + points + " points was added or removed, and the call returned " + arcs.size()
                        + " arcs. It may return at most one arc per point.");
    }

    /** Requires that a position lies in one arc from its old to its new owner if these differ, and else in none. */
    public static void requireAt(long position, boolean joins, List<Arc> arcs, String source, String target) {
        List<Arc> here = arcs.stream().filter(arc -> contains(arc, position)).toList();
        String problem = problem(here, source, target);
        if (!problem.isEmpty()) {
            String call = joins ? "add()" : "remove()";
            String required = source.equals(target)
                    ? "Position %s stays with \"%s\", so %s must return no arc that contains it."
                            .formatted(position, source, call)
                    : "Position %s moves from \"%s\" to \"%s\", so %s must return exactly one arc that says so."
                            .formatted(position, source, target, call);
            String found = here.stream()
                    .map(arc -> shown(arc) + " from \"" + arc.source() + "\" to \"" + arc.target() + "\"")
                    .collect(Collectors.joining(" and "));
            throw Violation.of(
                    RULE,
                    FixedText.of("In the result of ", call, ", ", problem),
                    required + (here.isEmpty() ? " No returned arc contains it." : " It returned " + found + "."));
        }
    }

    private static String problem(List<Arc> here, String source, String target) {
        if (source.equals(target)) {
            return here.isEmpty() ? "" : "an arc covered a position that kept its owner.";
        }
        if (here.size() != 1) {
            return here.isEmpty() ? "a position changed its owner but was in no arc." : "two arcs overlapped.";
        }
        if (!source.equals(here.getFirst().source())) {
            return "the source of an arc was not its previous owner.";
        }
        return target.equals(here.getFirst().target()) ? "" : "the target of an arc was not its new owner.";
    }

    /** Whether a clockwise walk along the arc meets the position. */
    public static boolean contains(Arc arc, long position) {
        long length = arc.toInclusive() - arc.fromExclusive();
        long way = position - arc.fromExclusive();
        return length == 0 || (way != 0 && Long.compareUnsigned(way, length) <= 0);
    }

    /** An arc as an interval. Its ends are signed, as in the calls that a report lists. */
    public static String shown(Arc arc) {
        return "(" + arc.fromExclusive() + ", " + arc.toInclusive() + "]";
    }

    /** Drops repeated arcs if the node's own points collide. That mistake is harmless, and has a test of its own. */
    public static List<Arc> withoutRepeats(List<Arc> arcs, Hasher hasher, String node, int points) {
        boolean collides = IntStream.range(0, points)
                        .mapToLong(i -> hasher.hash(node + "#" + i))
                        .distinct()
                        .count()
                < points;
        Situation.OWN_COLLISION.reachedIf(collides);
        return collides ? arcs.stream().distinct().toList() : arcs;
    }

    /** Requires a single arc for two points of one node at one position. */
    public static void requireNoRepeats(HashingSolution solution) {
        Ring ring = solution.ring(
                new TableHasher().place("A#0", 100).place("B#0", 200).place("B#1", 200), 1);
        ring.add("A");
        String statement =
                "Two points of one node shared a position, and add() or remove() did not return one arc for it.";
        String ringText = "With A at 100 and both points of B at 200, the result of ";
        Require.matches(
                RULE,
                statement,
                ringText + "add(\"B\", 2)",
                List.of(new Arc(100, 200, "A", "B")),
                Returned.list("The list of arcs", Arc.class, ring.add("B", 2)));
        Require.matches(
                RULE,
                statement,
                ringText + "remove(\"B\")",
                List.of(new Arc(100, 200, "B", "A")),
                Returned.list("The list of arcs", Arc.class, ring.remove("B")));
    }
}
