package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.hashing.Arc;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;

/** What the arcs that {@code add} and {@code remove} return must satisfy. */
public final class ArcRules {
    private static final String RULE = "arcs";

    private ArcRules() {}

    /**
     * Requires at most one arc for each point of the node.
     *
     * @param isOnlyNode whether the ring was empty before the change, or is empty after it
     */
    public static void requireCount(List<Arc> arcs, int points, boolean isOnlyNode) {
        Require.that(
                RULE,
                !isOnlyNode || arcs.isEmpty(),
                "Adding the first node or removing the last one returned arcs; the list must be empty.");
        Require.that(
                RULE,
                arcs.size() <= points,
                "A change returned more arcs than the node has points.",
                "A node of " + points + " points was added or removed, and the call returned " + arcs.size()
                        + " arcs. It may return at most one arc per point.");
    }

    /** Requires that a position lies in one arc from its old to its new owner if these differ, and else in none. */
    public static void requireAt(long position, boolean joins, List<Arc> arcs, String source, String target) {
        List<Arc> here = arcs.stream().filter(arc -> contains(arc, position)).toList();
        String problem = problem(here, source, target);
        if (!problem.isEmpty()) {
            String statement = FixedText.of(joins ? "When a node joined, " : "When a node left, ", problem);
            throw Violation.of(
                    RULE,
                    statement,
                    statement + " Position " + Long.toUnsignedString(position)
                            + " belonged to \"" + source + "\", belongs to \"" + target + "\" now, and lies in "
                            + here.stream()
                                    .map(arc -> shown(arc) + " from " + arc.source() + " to " + arc.target())
                                    .toList()
                            + ".");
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

    /** An arc as an interval of unsigned positions. */
    public static String shown(Arc arc) {
        return "(" + Long.toUnsignedString(arc.fromExclusive()) + ", " + Long.toUnsignedString(arc.toInclusive()) + "]";
    }
}
