package dev.assay.labs.hashing.open;

import dev.assay.exam.Plot;
import dev.assay.exam.Require;
import dev.assay.labs.hashing.BoundedLoad;
import dev.assay.labs.hashing.Hash64;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Jump;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.Slots;
import dev.assay.labs.hashing.testbed.CircleRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives each algorithm the same nodes and keys, for the plots in check.html. Nothing here can fail a test. */
final class Comparison {
    private static final int KEYS = 500;
    private static final List<String> NODES = List.of("A", "B", "C", "D", "E");
    private static final Hasher HASHER = new Hash64();
    private static final Plot LOAD = Plot.values("Load of five nodes (V = virtual nodes each)", "% of 500 keys")
            .against("an equal share", points -> points.add(20));
    private static final Plot MOVED = Plot.values("Keys that move when a fifth node joins", "% of 500 keys")
            .against("the new node's equal share", points -> points.add(20));

    /** An algorithm to which nodes are added. */
    private interface Growing {
        /** Each list of nodes starts with that of the previous call. */
        Partitioner growTo(List<String> nodes);
    }

    private Comparison() {}

    static void modulo(HashingSolution solution) {
        measure("modulo", () -> nodes -> solution.modulo(HASHER, nodes));
    }

    static void rings(HashingSolution solution) {
        for (int virtualNodes : new int[] {1, 10, 100}) {
            measure("ring, V = " + virtualNodes, () -> {
                Ring ring = solution.ring(HASHER, virtualNodes);
                return inPlace(ring::add, ring);
            });
        }
    }

    static void boundedLoads(HashingSolution solution) {
        measure("bounded, V = 1", () -> {
            BoundedLoad loads = solution.boundedLoad(new CircleRing(HASHER, 1), 25);
            return inPlace(loads::addNode, loads::assign);
        });
    }

    static void jump(HashingSolution solution) {
        measure("jump hash", () -> {
            Jump jump = solution.jump();
            return nodes -> key -> {
                int bucket = jump.bucket(HASHER.hash(key), nodes.size());
                return bucket >= 0 && bucket < nodes.size() ? nodes.get(bucket) : "bucket " + bucket;
            };
        });
    }

    static void rendezvous(HashingSolution solution) {
        measure("rendezvous", () -> nodes -> solution.rendezvous(HASHER, nodes));
    }

    static void maglev(HashingSolution solution) {
        measure("Maglev", () -> nodes -> solution.maglev(HASHER, nodes, 251));
    }

    static void slots(HashingSolution solution) {
        measure("hash slots", () -> {
            Slots slots = solution.slots();
            return inPlace(slots::add, key -> slots.node(slots.slot(key)));
        });
    }

    private static Growing inPlace(Consumer<String> add, Partitioner partitioner) {
        List<String> added = new ArrayList<>();
        return nodes -> {
            for (String node : nodes.subList(added.size(), nodes.size())) {
                add.accept(node);
                added.add(node);
            }
            return partitioner;
        };
    }

    /** One run serves both plots. If it does not finish, there is no value for the second. */
    private static void measure(String name, Supplier<Growing> algorithm) {
        List<Double> moved = new ArrayList<>();
        LOAD.measure(name, points -> {
            Join join = Join.of(algorithm.get());
            addLoads(points, join.after());
            moved.add(join.movedPercent());
        });
        MOVED.measure(name, points -> moved.forEach(points::add));
    }

    /** The owner of each key before and after the fifth node joins. */
    private record Join(List<String> before, List<String> after) {
        static Join of(Growing algorithm) {
            return new Join(owners(algorithm, NODES.subList(0, 4)), owners(algorithm, NODES));
        }

        double movedPercent() {
            int changed = 0;
            for (int key = 0; key < KEYS; key++) {
                changed += before.get(key).equals(after.get(key)) ? 0 : 1;
            }
            return 100.0 * changed / KEYS;
        }
    }

    private static void addLoads(Plot.Points points, List<String> owners) {
        for (String node : NODES) {
            points.add(100.0 * Collections.frequency(owners, node) / KEYS);
        }
    }

    private static List<String> owners(Growing algorithm, List<String> nodes) {
        Partitioner partitioner = algorithm.growTo(nodes);
        List<String> owners = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            String owner = partitioner.owner("user:" + key);
            Require.that(
                    "owner", owner != null && nodes.contains(owner), "The owner of a key was not one of the nodes.");
            owners.add(owner);
        }
        return owners;
    }
}
