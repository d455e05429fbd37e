package dev.assay.grader.course.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** Copies a grade database of any version into a SQLite file, so that a dry run can change the copy. */
public final class StoreCopy {
    /** Without a limit, PostgreSQL's driver holds a whole table of uploads in memory. */
    private static final int ROWS_PER_FETCH = 50;

    private StoreCopy() {}

    /**
     * Copies everything except traces and queued jobs. The original is only read.
     *
     * @param place see {@link ClassStore#open}
     * @param file must not exist; it is not created if the original does not exist
     * @throws StoreException if either database fails
     */
    public static void write(String place, Path file) {
        try {
            Optional<Connection> existing = StoreDatabase.connectUnchanged(place);
            if (existing.isEmpty()) {
                return;
            }
            try (Connection original = existing.get();
                    StoreDatabase database = StoreDatabase.open(file.toString());
                    Connection copy = database.source().getConnection()) {
                database.updateAside("delete from assay_store");
                List<String> tables = database.query(
                        "select name from sqlite_master where type = 'table' and name not in ('recordings', 'scheduled_tasks')",
                        row -> row.getString(1));
                original.setAutoCommit(false);
                if (StoreDatabase.fileOf(place).isEmpty()) {
                    // The driver would set the level for the session, which a pooler passes on to other clients.
                    try (Statement statement = original.createStatement()) {
                        statement.execute("set transaction isolation level repeatable read");
                    }
                }
                copy.setAutoCommit(false);
                for (String table : tables) {
                    try (ResultSet found = original.getMetaData().getTables(null, original.getSchema(), table, null)) {
                        if (found.next()) {
                            copyRows(table, original, copy);
                        }
                    }
                }
                copy.commit();
                // No server grades what a dry run queues in the copy.
                new UploadRows(database).stop();
            }
        } catch (SQLException e) {
            throw new StoreException("cannot make a temporary copy of the grade database: " + e.getMessage(), e);
        }
    }

    private static ResultSet inPortions(PreparedStatement select) throws SQLException {
        select.setFetchSize(ROWS_PER_FETCH);
        return select.executeQuery();
    }

    private static void copyRows(String table, Connection original, Connection copy) throws SQLException {
        try (PreparedStatement select = original.prepareStatement("select * from " + table);
                ResultSet rows = inPortions(select)) {
            int columns = rows.getMetaData().getColumnCount();
            try (PreparedStatement insert =
                    copy.prepareStatement("insert into " + table + " values (?" + ", ?".repeat(columns - 1) + ")")) {
                while (rows.next()) {
                    for (int column = 1; column <= columns; column++) {
                        insert.setObject(column, rows.getObject(column));
                    }
                    insert.executeUpdate();
                }
            }
        }
    }
}
