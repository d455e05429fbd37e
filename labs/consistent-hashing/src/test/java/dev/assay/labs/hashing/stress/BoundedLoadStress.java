package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random calls of bounded loads, on the solution's own ring. Each placement is checked against the earlier ones. */
@Part(id = Part.STRESS, title = "Stress")
final class BoundedLoadStress {
    private static final int POINTS = 3;

    /** The contract's rounding, as a comparison: a load is below the capacity if it is below the exact share. */
    private static boolean hasRoom(long load, long keys, int nodes, int percent) {
        return BigInteger.valueOf(load)
                        .multiply(BigInteger.valueOf(100L * nodes))
                        .compareTo(BigInteger.valueOf(keys * (100 + percent)))
                < 0;
    }

    @Test
    @Check(id = "X3", title = "The capacity for random numbers of keys and nodes")
    @SuppressWarnings("ReturnValueIgnored") // called for its effect
    void capacity(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("numbers");
            Function<Integer, BoundedLoad> make =
                    percent -> solution.boundedLoad(solution.ring(new Hash64(), POINTS), percent);
            for (int round = 0; round < 1_000; round++) {
                int percent = Draw.scaled(random, 1, 10_000);
                int nodes = Draw.scaled(random, 1, round % 2 == 0 ? 12 : Integer.MAX_VALUE);
                long keys = round < 300 ? 10L * random.nextInt(round + 1) : Draw.scaled(random, 0, 1_000_000_000_000L);
                long capacity = make.apply(percent).capacity(keys, nodes);
                Require.that(
                        "capacity",
                        !hasRoom(capacity, keys, nodes, percent) && hasRoom(capacity - 1, keys, nodes, percent),
                        "The capacity was not (1 + epsilon) * keys / nodes, rounded up.",
                        "At " + percent + " %, capacity(" + keys + ", " + nodes + ") must be " + (100 + percent) + " * "
                                + keys + " / (100 * " + nodes + "), rounded up, but is " + capacity + ".");
            }
            for (int percent : List.of(0, -1, 10_001)) {
                Require.refused(
                        "An epsilon out of range",
                        "An epsilon of " + percent + " %",
                        IllegalArgumentException.class,
                        () -> make.apply(percent));
            }
            Require.refused("A null ring", NullPointerException.class, () -> solution.boundedLoad(null, 1));
        });
    }

    @Test
    @Check(id = "X4", title = "Keys and nodes come and go at random under bounded loads", schedules = 8)
    void placement(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CallLog.run(log -> {
            RandomStream random = schedule.stream("calls");
            List<String> nodes = Inputs.nodes(schedule, Draw.oneOf(random, 2, 4, 7, 9));
            List<String> keys = IntStream.range(0, Draw.oneOf(random, 3, 20, 60))
                    .mapToObj(i -> "k" + i)
                    .toList();
            Placements placements =
                    new Placements(solution, Inputs.hasher(schedule), Draw.oneOf(random, 1, 1, 10, 25, 100), log);
            for (int step = 0; step < 40 + 3 * keys.size(); step++) {
                String key = Inputs.copy(Draw.from(random, keys));
                String node = Inputs.copy(Draw.from(random, nodes));
                switch (random.nextInt(12)) {
                    case 0, 1 -> placements.addNode(node);
                    case 2 -> placements.removeNode(node);
                    case 3, 4 -> placements.release(key);
                    default -> placements.assign(key);
                }
                nodes.forEach(placements::requireLoad);
            }
            placements.requireNullsRefused();
        }));
    }

    /** Bounded loads, and where they have said that their keys are. */
    private static final class Placements {
        private final BoundedLoad loads;
        private final Hasher hasher;
        private final int percent;
        private final CallLog log;
        private final Map<String, String> places = new LinkedHashMap<>();
        private Circle circle = Circle.EMPTY;
        private List<String> nodes = List.of();

        Placements(HashingSolution solution, Hasher hasher, int percent, CallLog log) {
            log.add("bounded loads with epsilonPercent", percent);
            this.loads = solution.boundedLoad(solution.ring(hasher, POINTS), percent);
            this.hasher = hasher;
            this.percent = percent;
            this.log = log;
        }

        void addNode(String node) {
            log.add("addNode", node);
            if (nodes.contains(node)) {
                Require.refused("Adding a node again", IllegalArgumentException.class, () -> loads.addNode(node));
            } else {
                loads.addNode(node);
                change(circle.with(node, POINTS, hasher));
            }
        }

        void removeNode(String node) {
            log.add("removeNode", node);
            if (!nodes.contains(node)) {
                Require.refused("Removing an unknown node", NoSuchElementException.class, () -> loads.removeNode(node));
            } else if (nodes.size() == 1 && !places.isEmpty()) {
                Require.refused(
                        "Removing the last node while it holds keys",
                        IllegalStateException.class,
                        () -> loads.removeNode(node));
            } else {
                Map<String, String> moves =
                        Returned.map("The answer of removeNode", String.class, String.class, loads.removeNode(node));
                change(circle.without(node));
                List<String> displaced = places.keySet().stream()
                        .filter(key -> places.get(key).equals(node))
                        .toList();
                Require.matches(
                        "membership",
                        "The map that removeNode() returned did not have exactly the keys that were on the removed"
                                + " node.",
                        "The set of keys that moved",
                        Set.copyOf(displaced),
                        moves.keySet());
                displaced.forEach(key -> requirePlace(key, moves.get(key), places.size()));
            }
        }

        private void change(Circle next) {
            circle = next;
            nodes = next.nodes();
        }

        void assign(String key) {
            log.add("assign", key);
            if (nodes.isEmpty()) {
                Require.refused("Assigning a key without nodes", IllegalStateException.class, () -> loads.assign(key));
            } else if (places.containsKey(key)) {
                Require.matches(
                        "placement",
                        "For a key that is already assigned, assign() did not return the node that the key is on.",
                        "The result of assign() for a key that is already assigned",
                        places.get(key),
                        loads.assign(key));
            } else {
                requirePlace(key, loads.assign(key), places.size() + 1);
            }
        }

        private void requirePlace(String key, String node, int keys) {
            List<String> walk = circle.walkFrom(hasher.hash(key));
            List<Integer> held = walk.stream().map(this::load).toList();
            int at = node == null ? -1 : walk.indexOf(node);
            Predicate<Integer> isFree = load -> hasRoom(load, keys, nodes.size(), percent);
            Require.that(
                    "placement",
                    at >= 0
                            && isFree.test(held.get(at))
                            && held.subList(0, at).stream().noneMatch(isFree),
                    "A key was not placed on the first node of its preference list that had room.",
                    "With " + keys + " keys in all, " + key + " was placed on \"" + node + "\". It must go to the first"
                            + " node with room in its preference list " + walk + ", whose loads were " + held + ".");
            places.put(key, node);
        }

        void release(String key) {
            log.add("release", key);
            if (places.remove(key) == null) {
                Require.refused("Releasing an unknown key", NoSuchElementException.class, () -> loads.release(key));
            } else {
                loads.release(key);
            }
        }

        void requireLoad(String node) {
            if (nodes.contains(node)) {
                Require.matches(
                        "load",
                        "load() did not return the number of keys that are assigned to the node.",
                        "load(\"" + node + "\")",
                        load(node),
                        loads.load(node));
            } else {
                Require.refused("The load of an unknown node", NoSuchElementException.class, () -> loads.load(node));
            }
        }

        private int load(String node) {
            return Collections.frequency(places.values(), node);
        }

        void requireNullsRefused() {
            if (!nodes.isEmpty()) {
                Require.refused("assign(null)", NullPointerException.class, () -> loads.assign(null));
                Require.refused("release(null)", NullPointerException.class, () -> loads.release(null));
                Require.refused("load(null)", NullPointerException.class, () -> loads.load(null));
                Require.refused("addNode(null)", NullPointerException.class, () -> loads.addNode(null));
                Require.refused("removeNode(null)", NullPointerException.class, () -> loads.removeNode(null));
            }
        }
    }
}
