package dev.assay.grader.course.store;

import java.util.ArrayList;
import java.util.List;

/**
 * Removes deleted rows from PostgreSQL's files and from its planner's statistics. It checks the results, because
 * {@code VACUUM} succeeds even if it skips a table or keeps deleted rows.
 */
record ServerCompaction(StoreDatabase database) {
    private static final String STATISTICS = "pg_catalog.pg_statistic";
    private static final String REMEDY =
            "run `VACUUM (FULL, ANALYZE)` and then `VACUUM FULL pg_statistic` as the database's owner";

    /** Returns what remains, each with its remedy. */
    List<String> run(List<String> tables) {
        List<String> remains = new ArrayList<>();
        try {
            List<String> rewritten = rewrite(tables);
            if (rewritten.stream().anyMatch(this::hasKeptDeletedRows)) {
                remains.add("deleted rows in PostgreSQL's files, which an older transaction can still read; when it has"
                        + " ended, " + REMEDY);
            }
            rewritten.forEach(table -> database.update("analyze " + table));
            tables.stream().filter(table -> rows(table) == 0).forEach(table -> clearStatistics(table, remains));
            if (rewritten.size() < tables.size()) {
                remains.add("deleted rows in PostgreSQL's files and statistics, because this role may not vacuum the"
                        + " tables; " + REMEDY);
            } else if (rewrite(List.of(STATISTICS)).isEmpty()) {
                remains.add("old statistics in PostgreSQL's files, which may name the student; " + REMEDY);
            }
            return remains;
        } catch (StoreException e) {
            throw new StoreException(
                    "the data is deleted, but copies remain in PostgreSQL's files until you %s: %s"
                            .formatted(REMEDY, e.getMessage()),
                    e);
        }
    }

    /** Returns the tables that got a new file. */
    private List<String> rewrite(List<String> tables) {
        List<Long> oldFiles = tables.stream().map(this::file).toList();
        database.update("vacuum full " + String.join(", ", tables));
        return tables.stream().filter(table -> !oldFiles.contains(file(table))).toList();
    }

    /** Directly after a rewrite, {@code reltuples} is the number of rows that were copied, including deleted ones. */
    private boolean hasKeptDeletedRows(String table) {
        return number("select reltuples::bigint from pg_class where oid = ?::regclass", table) > rows(table);
    }

    /** {@code ANALYZE} keeps the old statistics of an empty table. Setting a column's type, even the same, deletes them. */
    private void clearStatistics(String table, List<String> remains) {
        List<String> changes = database.query("""
                select format('ALTER %I TYPE %s', a.attname, format_type(atttypid, atttypmod))
                from pg_attribute a join pg_stats s on s.attname = a.attname
                where attrelid = ?::regclass and tablename = ? and schemaname = any (current_schemas(false))""", row -> row.getString(1), table, table);
        if (changes.isEmpty()) {
            return;
        }
        String statement = "ALTER TABLE %s %s".formatted(table, String.join(", ", changes));
        try {
            database.update(statement);
        } catch (StoreException e) {
            remains.add("PostgreSQL's statistics of an emptied table (%s); as its owner, run `%s`"
                    .formatted(e.getCause().getMessage(), statement));
        }
    }

    private long file(String table) {
        return number("select pg_relation_filenode(?::regclass)", table);
    }

    private long rows(String table) {
        return number("select count(*) from " + table);
    }

    private long number(String query, Object... values) {
        return database.query(query, row -> row.getLong(1), values).getFirst();
    }
}
