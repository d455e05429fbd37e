package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.Slots;
import dev.assay.labs.hashing.testbed.CircleRing;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Invalid and very large arguments. They are kept out of the graded workloads, where they would cost too much. */
@Part(id = Part.STRESS, title = "Stress")
final class ArgumentStress {
    @Test
    @Check(id = "X14", title = "Invalid and very large arguments for modulo")
    void modulo(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> nodes = List.of("a", "b");
            Partitioner modulo = made(solution::modulo, hasher, nodes);
            Require.equal(
                    "moved",
                    "moved() for 20,000 keys that all move",
                    20_000,
                    solution.moved(modulo, _ -> "c", Inputs.keys(schedule, 20_000)));
        });
    }

    @Test
    @Check(id = "X15", title = "Invalid arguments for bounded loads")
    void loads(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> boundedLoads(solution, Inputs.hasher(schedule)));
    }

    @Test
    @Check(id = "X13", title = "Invalid and very large arguments for the alternatives to the ring")
    void arguments(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> nodes = List.of("a", "b");
            Rendezvous rendezvous = made(solution::rendezvous, hasher, nodes);
            Require.refused("top(key, 0)", IllegalArgumentException.class, () -> rendezvous.top("key", 0));
            Require.refused("top(key, -1)", IllegalArgumentException.class, () -> rendezvous.top("key", -1));
            Require.refused("top(null, 1)", NullPointerException.class, () -> rendezvous.top(null, 1));
            Require.equal(
                    "rendezvous",
                    "With two nodes, top(key, Integer.MAX_VALUE)",
                    Returned.list("top()", String.class, rendezvous.top("key", 2)),
                    rendezvous.top("key", Integer.MAX_VALUE));
            maglev(solution, hasher, schedule.stream("size"));
            slots(solution.slots());
        });
    }

    @SuppressWarnings("ReturnValueIgnored") // called for its effect
    private static <P extends Partitioner> P made(
            BiFunction<Hasher, List<String>, P> make, Hasher hasher, List<String> nodes) {
        P made = make.apply(hasher, nodes);
        Require.refused("An empty list of nodes", IllegalArgumentException.class, () -> make.apply(hasher, List.of()));
        Require.refused("A null list of nodes", NullPointerException.class, () -> make.apply(hasher, null));
        Require.refused("A null hasher", NullPointerException.class, () -> make.apply(null, nodes));
        Require.refused("owner(null)", NullPointerException.class, () -> made.owner(null));
        return made;
    }

    private static void maglev(HashingSolution solution, Hasher hasher, RandomStream random) {
        int size = random.chance(250) ? 100_003 : 5_003;
        List<String> backends = List.of("a", "b");
        Maglev maglev = made((one, nodes) -> solution.maglev(one, nodes, size), hasher, backends);
        List<String> table = Returned.list("table()", String.class, maglev.table());
        Require.equal("maglev", "The size of the table", size, table.size());
        PartitionerStress.requireTurns(table, backends, hasher);
        int composite = Draw.oneOf(random, -7, 0, 1, 4, 9, 25, 49, 91, 121);
        Require.refused(
                "A size that is not a prime",
                "A table size of " + composite,
                IllegalArgumentException.class,
                () -> solution.maglev(hasher, List.of("a"), composite));
        Require.refused(
                "A table with fewer entries than backends",
                IllegalArgumentException.class,
                () -> solution.maglev(hasher, List.of("a", "b", "c"), 2));
    }

    private static void boundedLoads(HashingSolution solution, Hasher hasher) {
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

    private static void slots(Slots slots) {
        Require.refused("slot(null)", NullPointerException.class, () -> slots.slot(null));
        Require.refused("node(0) without nodes", IllegalStateException.class, () -> slots.node(0));
        slots.add("a");
        Require.refused("node(-1)", IllegalArgumentException.class, () -> slots.node(-1));
        Require.refused("node(16384)", IllegalArgumentException.class, () -> slots.node(Slots.COUNT));
        Require.refused("add(null)", NullPointerException.class, () -> slots.add(null));
        Require.refused("remove(null)", NullPointerException.class, () -> slots.remove(null));
    }
}
