package dev.assay.grader.course;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * A store as Assay has written it with version 1 of its tables. In raft-election anna has two attempts, the first with
 * failures; what ben and carl have handed in cannot be graded, carl's not even read; dora has handed in nothing. In
 * consistent-hashing anna has 0 points, and something of ben's waits for a worker in rate-limiter.
 */
public final class ReleasedStore {
    private ReleasedStore() {}

    /** Writes it as a file. */
    public static String file(Path folder) throws IOException {
        Path file = folder.resolve("released.db");
        try (InputStream packed = ReleasedStore.class.getResourceAsStream("store-version-1.db.gz")) {
            Files.write(file, new GZIPInputStream(packed).readAllBytes());
        }
        return file.toString();
    }

    /** Makes the same in a schema of its own on a server: the same tables by the same statements, row by row. */
    public static String onServer(String server, Path folder) throws IOException, SQLException {
        return onServer(server, file(folder), "released");
    }

    /** The same for any SQLite file. */
    public static String onServer(String server, String file, String schema) throws SQLException {
        try (Connection from = DriverManager.getConnection("jdbc:sqlite:" + file);
                Connection to = DriverManager.getConnection("jdbc:" + server);
                Statement read = from.createStatement();
                Statement write = to.createStatement()) {
            write.execute("drop schema if exists " + schema + " cascade");
            write.execute("create schema " + schema);
            write.execute("set search_path to " + schema);
            Map<String, String> tables = new TreeMap<>();
            try (ResultSet all = read.executeQuery(
                    "select type, name, sql from sqlite_master where sql is not null order by type desc")) {
                while (all.next()) {
                    write.execute(all.getString(3));
                    if (all.getString(1).equals("table")) {
                        tables.put(all.getString(2), all.getString(3));
                    }
                }
            }
            for (String table : tables.keySet()) {
                copy(table, read, to);
            }
        }
        return server + "&currentSchema=" + schema;
    }

    private static void copy(String table, Statement read, Connection to) throws SQLException {
        try (ResultSet rows = read.executeQuery("select * from " + table)) {
            int columns = rows.getMetaData().getColumnCount();
            String marks = String.join(", ", Collections.nCopies(columns, "?"));
            try (PreparedStatement insert = to.prepareStatement("insert into " + table + " values (" + marks + ")")) {
                while (rows.next()) {
                    for (int i = 1; i <= columns; i++) {
                        switch (insert.getParameterMetaData().getParameterType(i)) {
                            // SQLite has no times and no truth: both are numbers there.
                            case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
                                    insert.setTimestamp(i, rows.getObject(i) == null ? null
                                            : new Timestamp(rows.getLong(i)));
                            case Types.BIT, Types.BOOLEAN -> insert.setBoolean(i, rows.getBoolean(i));
                            default -> insert.setObject(i, rows.getObject(i));
                        }
                    }
                    insert.execute();
                }
            }
        }
    }
}
