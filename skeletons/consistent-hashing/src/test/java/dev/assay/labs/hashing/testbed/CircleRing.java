package dev.assay.labs.hashing.testbed;

import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Ring;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;

/** A {@link Circle} as the ring under bounded loads, so that their tests do not depend on your ring. It has no arcs. */
public final class CircleRing implements Ring {
    private final Hasher hasher;
    private final int vnodes;
    private Circle circle = Circle.EMPTY;
    private List<String> nodes = List.of();

    /** An empty ring with {@code vnodes} points for each unit of weight. */
    public CircleRing(Hasher hasher, int vnodes) {
        this.hasher = hasher;
        this.vnodes = vnodes;
    }

    @Override
    public List<Arc> add(String node, int weight) {
        if (nodes.contains(Objects.requireNonNull(node)) || weight < 1) {
            throw new IllegalArgumentException("cannot add " + node + " with weight " + weight);
        }
        return change(circle.with(node, vnodes * weight, hasher));
    }

    @Override
    public List<Arc> remove(String node) {
        if (!nodes.contains(Objects.requireNonNull(node))) {
            throw new NoSuchElementException(node + " is not on the ring");
        }
        return change(circle.without(node));
    }

    private List<Arc> change(Circle next) {
        circle = next;
        nodes = next.nodes();
        return List.of();
    }

    @Override
    public String owner(String key) {
        return replicas(key, 1).getFirst();
    }

    @Override
    public List<String> replicas(String key, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the count must be at least 1, but is " + count);
        }
        if (nodes.isEmpty()) {
            throw new IllegalStateException("there is no node on the ring");
        }
        return circle.walkFrom(hasher.hash(key)).stream().limit(count).toList();
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
