package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.testbed.Capacities;
import dev.assay.labs.hashing.testbed.Circle;
import dev.assay.labs.hashing.testbed.CircleRing;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import dev.assay.labs.hashing.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Random calls of bounded loads. Each placement is checked against the earlier ones. */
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
    void capacity(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("numbers");
            for (int round = 0; round < 1_000; round++) {
                int percent = Draw.scaled(random, 1, 10_000);
                int nodes = Draw.scaled(random, 1, round % 2 == 0 ? 12 : Integer.MAX_VALUE);
                long keys = round < 300 ? 10L * random.nextInt(round + 1) : Draw.scaled(random, 0, 1_000_000_000_000L);
                long capacity = solution.boundedLoad(new CircleRing(new Hash64(), POINTS), percent)
                        .capacity(keys, nodes);
                Require.that(
                        "capacity",
                        !hasRoom(capacity, keys, nodes, percent) && hasRoom(capacity - 1, keys, nodes, percent),
                        "The capacity was not (1 + epsilon) * keys / nodes, rounded up.",
                        "At " + percent + " %, capacity(" + keys + ", " + nodes + ") must be " + (100 + percent) + " * "
                                + keys + " / (100 * " + nodes + "), rounded up, but is " + capacity + ".");
            }
        });
    }

    @Test
    @Check(id = "X4", title = "Keys and nodes come and go at random under bounded loads", schedules = 8)
    void placement(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> CallLog.run(log -> {
            RandomStream random = schedule.stream("calls");
            boolean isLong = random.chance(60);
            List<String> nodes = Inputs.confusable(random, isLong ? 3 : Draw.oneOf(random, 2, 3, 4, 7, 9, 24));
            List<String> keys =
                    Inputs.confusable(random, isLong ? 520 : nodes.size() > 9 ? 40 : Draw.oneOf(random, 3, 12, 30, 60));
            Hasher spread = Inputs.hasher(schedule);
            Hasher hot = text -> text.contains("#") ? spread.hash(text) : spread.hash(text) >>> 8;
            Placements placements = new Placements(
                    solution,
                    nodes.size() > 9 ? hot : Draw.oneOf(random, spread, hot),
                    Draw.oneOf(random, 1, 1, 10, 25, 100, 300),
                    log);
            nodes.stream().skip(2).forEach(placements::addNode);
            keys.stream().skip(20).forEach(placements::assign);
            String key = keys.getFirst();
            IntPredicate releases = Draw.streak(random, 200, 25);
            for (int step = 0; step < schedule.size("calls", 120); step++) {
                // The previous key often comes again, with a change of nodes in between.
                key = Inputs.copy(random.chance(400) ? key : Draw.from(random, keys));
                String node = Inputs.copy(Draw.from(random, nodes));
                switch (releases.test(step) ? 3 : random.nextInt(10)) {
                    case 0, 1 -> placements.addNode(node);
                    case 2 -> placements.removeNode(node);
                    case 3, 4 -> placements.release(key);
                    default -> placements.assign(key);
                }
                placements.requireLoad(node);
            }
            new FinalAudit(_ -> {})
                    .readBack(keys, placements::assign)
                    .readBack(nodes, placements::requireLoad)
                    .runAfter(0);
            nodes.stream().limit(4).forEach(placements::removeNode); // shows the order of the keys
        }));
    }

    /** Bounded loads, and where they have said that their keys are. */
    private static final class Placements {
        private final Supplier<BoundedLoad> create;
        private final BoundedLoad loads;
        private final Set<String> moved = new HashSet<>();
        private final Hasher hasher;
        private final int percent;
        private final CallLog log;
        private final Map<String, String> places = new LinkedHashMap<>();
        private Circle circle = Circle.EMPTY;
        private List<String> nodes = List.of();

        Placements(HashingSolution solution, Hasher hasher, int percent, CallLog log) {
            log.add("bounded loads with epsilonPercent", percent);
            this.create = () -> solution.boundedLoad(new CircleRing(hasher, POINTS), percent);
            this.loads = create.get();
            this.hasher = hasher;
            this.percent = percent;
            this.log = log;
        }

        void addNode(String node) {
            log.add("addNode", node);
            if (nodes.contains(node)) {
                Refusals.attempt("Adding a node again", IllegalArgumentException.class, () -> loads.addNode(node));
            } else {
                loads.addNode(node);
                change(circle.with(node, POINTS, hasher));
            }
        }

        void removeNode(String node) {
            log.add("removeNode", node);
            if (!nodes.contains(node)) {
                Refusals.attempt(
                        "Removing an unknown node", NoSuchElementException.class, () -> loads.removeNode(node));
            } else if (nodes.size() == 1 && !places.isEmpty()) {
                Situation.LAST_NODE_STAYS.reached();
                Refusals.require(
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
                Situation.MOVED_AGAIN.reachedIf(!Collections.disjoint(moved, displaced));
                moved.addAll(displaced);
                requireMoves(displaced, moves);
            }
        }

        /** A graded run accepts moves that are correct in any order, because another test charges for the order. */
        private void requireMoves(List<String> displaced, Map<String, String> moves) {
            List<String> waiting = new ArrayList<>(displaced);
            while (!waiting.isEmpty()) {
                String next = waiting.stream()
                        .filter(key -> Conventions.areEnforced() || skipsOnlyFullNodes(key, moves.get(key)))
                        .findFirst()
                        .orElse(waiting.getFirst());
                waiting.remove(next);
                requirePlace(next, moves.get(next), places.size());
            }
        }

        private boolean skipsOnlyFullNodes(String key, String target) {
            return circle.walkFrom(hasher.hash(key)).stream()
                    .takeWhile(node -> !node.equals(target))
                    .allMatch(node -> load(node) >= capacity(places.size()));
        }

        private long capacity(int keys) {
            return Capacities.tolerated(create.get(), percent, keys, nodes.size());
        }

        private void change(Circle next) {
            circle = next;
            nodes = next.nodes();
        }

        void assign(String key) {
            log.add("assign", key);
            if (nodes.isEmpty()) {
                Refusals.attempt("Assigning a key without nodes", IllegalStateException.class, () -> loads.assign(key));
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
            long capacity = capacity(keys);
            Predicate<Integer> isFree = load -> load < capacity;
            Situation.LONG_OVERFLOW.reachedIf(at > 8);
            Situation.ABOVE_CAPACITY.reachedIf(held.getFirst() > capacity);
            Require.that(
                    "placement",
                    at >= 0
                            && isFree.test(held.get(at))
                            && held.subList(0, at).stream().noneMatch(isFree),
                    "A key was not placed on the first node of its preference list that had room.",
                    "With " + keys + " keys in all, \"" + key + "\" was placed on \"" + node + "\". It must go to"
                            + " the first node with room in its preference list " + walk + ", whose loads were " + held
                            + ".");
            places.put(key, node);
        }

        void release(String key) {
            log.add("release", key);
            moved.remove(key);
            if (places.remove(key) == null) {
                Refusals.attempt("Releasing an unknown key", NoSuchElementException.class, () -> loads.release(key));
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
            }
        }

        private int load(String node) {
            return Collections.frequency(places.values(), node);
        }
    }
}
