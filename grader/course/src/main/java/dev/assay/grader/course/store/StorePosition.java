package dev.assay.grader.course.store;

import java.util.Optional;

/**
 * Identifies a grade database and says how far its history goes. The numbers of its last entries never decrease.
 *
 * @param id the same in all its backups: the time at which it first recorded a course file
 */
public record StorePosition(long id, long action, long revision, long run) {
    static Optional<StorePosition> of(StoreDatabase database) {
        String sql = """
                select recorded_at, (select coalesce(max(id), 0) from action), (select max(id) from revision),
                    (select coalesce(max(id), 0) from run)
                from revision where id = 1""";
        return database
                .query(sql, row -> new StorePosition(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
                .stream()
                .findFirst();
    }

    /** Reads the result of {@link #text}; empty for any other text. */
    public static Optional<StorePosition> parse(String text) {
        return Optional.of(text)
                .filter(one -> one.matches("\\d{1,18}( \\d{1,18}){3}"))
                .map(one -> one.split(" ", -1))
                .map(words -> new StorePosition(
                        Long.parseLong(words[0]),
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3])));
    }

    /** The four numbers, separated by spaces. */
    public String text() {
        return id + " " + action + " " + revision + " " + run;
    }

    /** Whether this is a copy of the same database that lacks some of the other's history. */
    public boolean isBehind(StorePosition other) {
        return id == other.id && (action < other.action || revision < other.revision || run < other.run);
    }
}
