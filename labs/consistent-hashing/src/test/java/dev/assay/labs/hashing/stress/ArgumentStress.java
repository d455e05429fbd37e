package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.InvalidCalls;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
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
            Partitioner modulo = InvalidCalls.made(solution::modulo, hasher, nodes);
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
        schedules.forEach(schedule -> InvalidCalls.boundedLoads(solution, Inputs.hasher(schedule)));
    }

    @Test
    @Check(id = "X13", title = "Invalid and very large arguments for the alternatives to the ring")
    void arguments(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hasher hasher = Inputs.hasher(schedule);
            List<String> nodes = List.of("a", "b");
            Rendezvous rendezvous = InvalidCalls.made(solution::rendezvous, hasher, nodes);
            Require.refused("top(key, 0)", IllegalArgumentException.class, () -> rendezvous.top("key", 0));
            Require.refused("top(key, -1)", IllegalArgumentException.class, () -> rendezvous.top("key", -1));
            Require.refused("top(null, 1)", NullPointerException.class, () -> rendezvous.top(null, 1));
            Require.equal(
                    "rendezvous",
                    "With two nodes, top(key, Integer.MAX_VALUE)",
                    Returned.list("top()", String.class, rendezvous.top("key", 2)),
                    rendezvous.top("key", Integer.MAX_VALUE));
            maglev(solution, hasher, schedule.stream("size"));
            InvalidCalls.slots(solution.slots());
        });
    }

    private static void maglev(HashingSolution solution, Hasher hasher, RandomStream random) {
        int size = random.chance(250) ? 100_003 : 5_003;
        List<String> backends = List.of("a", "b");
        Maglev maglev = InvalidCalls.made((one, nodes) -> solution.maglev(one, nodes, size), hasher, backends);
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
}
