package dev.assay.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the last writes, and the last refused ones, to the rows that a trace shows. */
final class LastWrites {
    private static final int MAX_PER_ROW = 2;

    private record Kind(String row, boolean isAccepted) {}

    private LastWrites() {}

    /** At most {@code maxEvents} more events. Every row gets its last write before any gets an earlier one. */
    static List<Integer> missingFrom(Set<Integer> shown, Recording recording, Set<Integer> repeated, int maxEvents) {
        Set<String> rows = new LinkedHashSet<>();
        Map<Kind, List<Integer>> latestFirst = new HashMap<>();
        for (Recording.Event event : recording.events.reversed()) {
            Map<String, Boolean> writes = new LinkedHashMap<>(event.attempts);
            event.rowsWritten().forEach(row -> writes.put(row, true));
            writes.forEach((row, isAccepted) -> {
                if (isAccepted || !repeated.contains(event.id())) {
                    latestFirst
                            .computeIfAbsent(new Kind(row, isAccepted), _ -> new ArrayList<>())
                            .add(event.id());
                }
            });
            if (shown.contains(event.id())) {
                rows.addAll(writes.keySet());
                rows.addAll(event.rowsRead());
            }
        }
        List<Integer> missing = IntStream.range(0, MAX_PER_ROW)
                .boxed()
                .flatMap(age -> rows.stream()
                        .flatMap(row -> Stream.of(new Kind(row, true), new Kind(row, false)))
                        .flatMap(kind -> latestFirst.getOrDefault(kind, List.of()).stream()
                                .skip(age)
                                .limit(1)))
                .filter(id -> !shown.contains(id))
                .toList();
        // The caller's event has the student's line.
        Stream<Integer> callers = missing.stream().map(id -> recording.before(recording.events.get(id)));
        return Stream.concat(missing.stream(), callers)
                .filter(id -> id >= 0 && !shown.contains(id))
                .distinct()
                .limit(maxEvents)
                .toList();
    }
}
