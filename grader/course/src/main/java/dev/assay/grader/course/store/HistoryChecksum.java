package dev.assay.grader.course.store;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A checksum of the rows that are only ever appended: decisions, revisions and runs. SQLite has no checksums, so a
 * changed bit in a correction would otherwise change a grade.
 *
 * <p>It is the sum of the rows' CRCs, so extending it reads only new rows, and never covers up damage in older ones.
 *
 * @param lastIds the last id that it covers, for each of {@link #TABLES}
 */
public record HistoryChecksum(List<Long> lastIds, long sum) {
    static final String SETTING = "history checksum";

    private record Table(String name, String id, String columns) {}

    private static final List<Table> TABLES = List.of(
            new Table("action", "id", "*"),
            new Table("revision", "id", "*"),
            new Table("run", "id", "*"),
            new Table("run_source", "run", "*"),
            new Table("fact", "run", "*"),
            new Table("delivery_place", "run", "*"),
            new Table("delivery", "run", "run, account, submission, submitted_at, origin, sequence"));
    private static final HistoryChecksum NONE = new HistoryChecksum(Collections.nCopies(TABLES.size(), 0L), 0);

    /** Throws a {@link StoreException} if a covered row has changed or is gone. */
    static void verify(StoreDatabase database) {
        String text = stored(database);
        HistoryChecksum expected = parse(database, text);
        // Another process may erase a student meanwhile, which resets the checksum.
        if (!NONE.upTo(database, expected.lastIds).equals(expected)
                && stored(database).equals(text)) {
            throw database.damaged("its history does not match its checksum");
        }
    }

    /** Covers the rows that have been added, unless another process changes the checksum first. */
    static void extend(StoreDatabase database) {
        String text = stored(database);
        HistoryChecksum before = parse(database, text);
        List<Long> lastIds = TABLES.stream()
                .map(table -> database.query(
                                "select coalesce(max(%s), 0) from %s".formatted(table.id, table.name),
                                row -> row.getLong(1))
                        .getFirst())
                .toList();
        if (!lastIds.equals(before.lastIds)) {
            database.updateAside(
                    History.UPSERT + " where setting.value = ?",
                    "",
                    SETTING,
                    lastIds.stream().map(id -> id + " ").collect(Collectors.joining())
                            + before.upTo(database, lastIds).sum,
                    text);
        }
    }

    /** Verifies the checksum, runs a change that may rewrite covered rows, and then covers all rows again. */
    public static void rewriting(StoreDatabase database, Runnable change) {
        verify(database);
        change.run();
        database.transaction(reset());
        extend(database);
    }

    /** The statements for a transaction that rewrites rows. */
    static List<StoreDatabase.Batch> reset() {
        return List.of(
                StoreDatabase.Batch.of(History.UPSERT, "", SETTING, "reset by " + UUID.randomUUID()),
                ChangeCount.REWRITES.increment());
    }

    private static String stored(StoreDatabase database) {
        return new History(database).setting("", SETTING).orElse("");
    }

    private static HistoryChecksum parse(StoreDatabase database, String text) {
        if (!text.matches("(\\d{1,18} ){" + TABLES.size() + "}\\d{1,18}")) {
            return NONE;
        }
        List<Long> numbers = Stream.of(text.split(" ", -1)).map(Long::valueOf).toList();
        // Version 0.4.0 shares the schema, and erases without a reset.
        return database.query("select 1 from action where kind = 'ERASE' and id > ?", _ -> true, numbers.getFirst())
                        .isEmpty()
                ? new HistoryChecksum(numbers.subList(0, TABLES.size()), numbers.getLast())
                : NONE;
    }

    private HistoryChecksum upTo(StoreDatabase database, List<Long> ends) {
        long total = sum;
        for (int i = 0; i < TABLES.size(); i++) {
            Table table = TABLES.get(i);
            String sql = "select %s from %s where %s between ? and ?".formatted(table.columns, table.name, table.id);
            for (long crc : database.query(sql, HistoryChecksum::crc, lastIds.get(i) + 1, ends.get(i))) {
                total += crc;
            }
        }
        return new HistoryChecksum(ends, total);
    }

    private static long crc(ResultSet row) throws SQLException {
        CRC32C crc = new CRC32C();
        for (int column = row.getMetaData().getColumnCount(); column > 0; column--) {
            crc.update((row.getString(column) + "\0").getBytes(StandardCharsets.UTF_8));
        }
        return crc.getValue();
    }
}
