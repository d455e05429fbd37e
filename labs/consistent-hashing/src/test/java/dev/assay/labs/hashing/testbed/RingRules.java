package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Returned;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Rules of a ring that many tests would otherwise charge for. */
public final class RingRules {
    private static final List<String> JOIN_ORDERS = List.of("ABC", "ACB", "BAC", "BCA", "CAB", "CBA");

    private RingRules() {}

    /** Copies the result of {@code nodes()}. Its order is a convention, so a graded run sorts it. */
    public static List<String> nodes(Ring ring) {
        List<String> nodes = Returned.list("nodes()", String.class, ring.nodes());
        return Conventions.areEnforced() ? nodes : nodes.stream().sorted().toList();
    }

    /** Whether a position of three nodes passes to each of them in turn, in whichever order they joined. */
    public static boolean handlesTriples(HashingSolution solution) {
        for (String order : JOIN_ORDERS) {
            Ring ring = solution.ring(label -> label.startsWith("D") ? 9 : 7, 1);
            ring.add("D");
            order.chars().forEach(name -> ring.add(Character.toString(name)));
            for (String owner : List.of("A", "B", "C")) {
                if (!owner.equals(ring.owner("key"))) {
                    return false;
                }
                ring.remove(owner);
            }
        }
        return true;
    }

    /**
     * The given hasher, unless the run is graded and the solution mishandles three nodes at one position. B4 charges for
     * that mistake, so other tests get a hasher that puts at most two nodes at a position.
     */
    public static Hasher toleratingTriples(HashingSolution solution, Hasher hasher) {
        if (Conventions.areEnforced() || handlesTriples(solution)) {
            return hasher;
        }
        Map<Long, Set<String>> nodesAt = new HashMap<>();
        return label -> {
            long position = hasher.hash(label);
            if (!label.contains("#")) {
                return position;
            }
            String node = label.substring(0, label.lastIndexOf('#'));
            Set<String> nodes = nodesAt.computeIfAbsent(position, _ -> new HashSet<>());
            if (nodes.size() < 2) {
                nodes.add(node);
            }
            return nodes.contains(node) ? position : new Hash64().hash(label);
        };
    }
}
