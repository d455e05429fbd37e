package dev.assay.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Orders the candidates for a short explanation, so that a frequent kind of step does not crowd out a rare one. */
final class Recency {
    private Recency() {}

    /** The latest of each kind, then the second latest of each kind, and so on for at most {@code turns} turns. */
    static <T> Stream<T> byTurns(List<T> oldestFirst, Function<T, ?> kind, int turns) {
        Map<Object, Integer> counts = new HashMap<>();
        SortedMap<Integer, List<T>> byTurn = new TreeMap<>();
        for (T one : oldestFirst.reversed()) {
            byTurn.computeIfAbsent(counts.merge(kind.apply(one), 1, Integer::sum), _ -> new ArrayList<>())
                    .add(one);
        }
        return byTurn.values().stream().limit(turns).flatMap(List::stream);
    }
}
