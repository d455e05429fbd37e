package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Slots;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BiFunction;

/** Invalid calls that both public and stress tests make. */
public final class InvalidCalls {
    private InvalidCalls() {}

    /** Makes a partitioner, and checks the calls that every kind must refuse. */
    @SuppressWarnings("ReturnValueIgnored") // called for its effect
    public static <P extends Partitioner> P made(
            BiFunction<Hasher, List<String>, P> make, Hasher hasher, List<String> nodes) {
        P made = make.apply(hasher, nodes);
        Require.refused("An empty list of nodes", IllegalArgumentException.class, () -> make.apply(hasher, List.of()));
        Require.refused("A null list of nodes", NullPointerException.class, () -> make.apply(hasher, null));
        Require.refused("A null hasher", NullPointerException.class, () -> make.apply(null, nodes));
        Require.refused("owner(null)", NullPointerException.class, () -> made.owner(null));
        return made;
    }

    /** Checks bounded loads. */
    public static void boundedLoads(HashingSolution solution, Hasher hasher) {
        for (int percent : List.of(0, -1, 10_001)) {
            Require.refused(
                    "An epsilon out of range",
                    "An epsilon of " + percent + " %",
                    IllegalArgumentException.class,
                    () -> solution.boundedLoad(new CircleRing(hasher, 1), percent));
        }
        Require.refused("A null ring", NullPointerException.class, () -> solution.boundedLoad(null, 1));
        BoundedLoad loads = solution.boundedLoad(new CircleRing(hasher, 1), 1);
        loads.addNode("a");
        loads.addNode("b");
        loads.removeNode("b");
        Require.refused("The load of a node that has left", NoSuchElementException.class, () -> loads.load("b"));
        Require.refused("assign(null)", NullPointerException.class, () -> loads.assign(null));
        Require.refused("release(null)", NullPointerException.class, () -> loads.release(null));
        Require.refused("load(null)", NullPointerException.class, () -> loads.load(null));
        Require.refused("addNode(null)", NullPointerException.class, () -> loads.addNode(null));
        Require.refused("removeNode(null)", NullPointerException.class, () -> loads.removeNode(null));
    }

    /** Checks hash slots that have no node yet. */
    public static void slots(Slots slots) {
        Require.refused("slot(null)", NullPointerException.class, () -> slots.slot(null));
        Require.refused("node(0) without nodes", IllegalStateException.class, () -> slots.node(0));
        slots.add("a");
        Require.refused("node(-1)", IllegalArgumentException.class, () -> slots.node(-1));
        Require.refused("node(16384)", IllegalArgumentException.class, () -> slots.node(Slots.COUNT));
        Require.refused("add(null)", NullPointerException.class, () -> slots.add(null));
        Require.refused("remove(null)", NullPointerException.class, () -> slots.remove(null));
    }
}
