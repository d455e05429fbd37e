package dev.assay.labs.hashing.testbed;

import dev.assay.labs.hashing.Hasher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The points of a ring in an unsorted list, which every question scans. It serves to check answers; it is far too slow
 * for the contract, and knows nothing of arcs or errors.
 */
public record Circle(List<Point> points) {
    public static final Circle EMPTY = new Circle(List.of());

    /** One of a node's positions. */
    public record Point(String node, long position) {}

    public Circle with(String node, int count, Hasher hasher) {
        Stream<Point> added = IntStream.range(0, count).mapToObj(i -> new Point(node, hasher.hash(node + "#" + i)));
        return new Circle(Stream.concat(points.stream(), added).toList());
    }

    public Circle without(String node) {
        return new Circle(
                points.stream().filter(point -> !point.node().equals(node)).toList());
    }

    public List<String> nodes() {
        return points.stream().map(Point::node).distinct().sorted().toList();
    }

    public String ownerAt(long position) {
        return Collections.min(points, byDistanceFrom(position)).node();
    }

    /** All owners in the order in which a clockwise walk meets them. */
    public List<String> walkFrom(long position) {
        Set<Long> passed = new HashSet<>();
        List<Point> walk = new ArrayList<>(points);
        walk.sort(byDistanceFrom(position));
        walk.removeIf(point -> !passed.add(point.position()));
        return walk.stream().map(Point::node).distinct().toList();
    }

    private static Comparator<Point> byDistanceFrom(long position) {
        return (one, other) -> one.position() == other.position()
                ? one.node().compareTo(other.node())
                : Long.compareUnsigned(one.position() - position, other.position() - position);
    }

    /** The points for a message, if they are few. */
    public String shown() {
        return points.size() > 8
                ? points.size() + " points"
                : points.stream()
                        .map(point -> '"' + point.node() + "\" at " + point.position())
                        .collect(Collectors.joining(", "));
    }
}
