package dev.assay.grader.course.store;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Identifies a grade database and the end of its history. Entries are only appended, so a copy that has the same last
 * entries also has all earlier ones. An entry is identified by its number and time, which erasing and renaming keep.
 *
 * @param id the same in all its backups: the time at which it first recorded a course file
 * @param numbers of the last action, revision and run; 0 if there is none
 * @param times of those entries, in milliseconds since 1970; empty if version 0.5.0 recorded the position
 */
public record StorePosition(long id, List<Long> numbers, List<Long> times) {
    /** Precedes the number of an erased action in the name of the setting that keeps its time. */
    static final String ERASED_ACTION = "time of action ";

    private static final List<String> TABLES = List.of("action", "revision", "run");

    static Optional<StorePosition> of(StoreDatabase database) {
        List<Long> numbers =
                TABLES.stream().map(table -> database.nextNumber(table) - 1).toList();
        List<Long> times = IntStream.range(0, TABLES.size())
                .mapToObj(i -> time(database, TABLES.get(i), numbers.get(i)).orElse(0L))
                .toList();
        return time(database, "revision", 1).map(id -> new StorePosition(id, numbers, times));
    }

    private static Optional<Long> time(StoreDatabase database, String table, long number) {
        String sql =
                "select %s from %s where id = ?".formatted(table.equals("run") ? "started_at" : "recorded_at", table);
        Optional<Long> time =
                database.query(sql, row -> row.getLong(1), number).stream().findFirst();
        return time.isEmpty() && table.equals("action")
                ? new History(database).setting("", ERASED_ACTION + number).map(Long::valueOf)
                : time;
    }

    /** Reads the result of {@link #text}; empty for any other text. */
    public static Optional<StorePosition> parse(String text) {
        return Optional.of(text)
                .filter(one -> one.matches("\\d{1,18}(( -?\\d{1,18}){3}){1,2}"))
                .map(one -> Stream.of(one.split(" ", -1)).map(Long::valueOf).toList())
                .map(all -> new StorePosition(all.getFirst(), all.subList(1, 4), all.subList(4, all.size())));
    }

    /** The id, the numbers and the times, separated by spaces. */
    public String text() {
        return id
                + Stream.concat(numbers.stream(), times.stream())
                        .map(one -> " " + one)
                        .collect(Collectors.joining());
    }

    /** Whether this history is shorter than that of another copy of the same database. */
    public boolean isBehind(StorePosition other) {
        return IntStream.range(0, TABLES.size()).anyMatch(i -> numbers.get(i) < other.numbers.get(i));
    }

    /** Whether the existing database at a place has other entries under this position's numbers. */
    public boolean conflictsWith(String place) {
        try (StoreDatabase database = StoreDatabase.openUnchanged(place).orElseThrow()) {
            // An action that an earlier release has erased leaves no time to compare.
            return IntStream.range(0, times.size())
                    .anyMatch(i -> time(database, TABLES.get(i), numbers.get(i))
                            .filter(time -> !time.equals(times.get(i)))
                            .isPresent());
        }
    }
}
