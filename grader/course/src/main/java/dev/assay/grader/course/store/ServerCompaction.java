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
    private static final int MAX_ATTEMPTS = 3;

    /** The tables that got a new file, and whether an older transaction kept deleted rows in them. */
    private record Rewrite(List<String> tables, boolean keepsDeletedRows) {}

    /** Returns what remains, each with its remedy. */
    List<String> run(List<String> tables) {
        List<String> remains = new ArrayList<>();
        try {
            Rewrite data = rewrite(tables);
            data.tables().forEach(table -> database.updateAside("analyze " + table));
            tables.stream().filter(table -> rows(table) == 0).forEach(table -> clearStatistics(table, remains));
            if (data.tables().size() < tables.size()) {
                remains.add("deleted rows in PostgreSQL's files and statistics, because this role may not vacuum the"
                        + " tables; " + REMEDY);
            } else if (data.keepsDeletedRows()) {
                remains.add("deleted rows in PostgreSQL's files, which an older transaction can still read; when it has"
                        + " ended, " + REMEDY);
            } else {
                Rewrite statistics = rewrite(List.of(STATISTICS));
                if (statistics.tables().isEmpty() || statistics.keepsDeletedRows()) {
                    remains.add("old statistics in PostgreSQL's files, which may name the student; " + REMEDY);
                }
            }
            return remains;
        } catch (StoreException e) {
            throw new StoreException(
                    "the data is deleted, but copies remain in PostgreSQL's files until you %s: %s"
                            .formatted(REMEDY, e.getMessage()),
                    e);
        }
    }

    /** Retries if an older transaction was in the way, because most transactions are brief. */
    private Rewrite rewrite(List<String> tables) {
        long transaction = number("select txid_current() % 4294967296");
        List<Long> oldFiles = tables.stream().map(this::file).toList();
        for (int attempt = 1; ; attempt++) {
            database.updateAside("vacuum full " + String.join(", ", tables));
            List<String> rewritten = tables.stream()
                    .filter(table -> !oldFiles.contains(file(table)))
                    .toList();
            boolean keepsDeletedRows = rewritten.stream().anyMatch(table -> hasCutoffBefore(table, transaction));
            if (!keepsDeletedRows || attempt == MAX_ATTEMPTS) {
                return new Rewrite(rewritten, keepsDeletedRows);
            }
            number("select 1 from pg_sleep(0.5)");
        }
    }

    /** A rewrite keeps the rows that were deleted after its cutoff, which it records as {@code relfrozenxid}. */
    private boolean hasCutoffBefore(String table, long transaction) {
        String query = "select age(relfrozenxid) - age(?::text::xid) from pg_class where oid = ?::regclass";
        return number(query, transaction, table) > 0;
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
            database.updateAside(statement);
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
