package dev.assay.grader.course;

import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.trace.MalformedTrace;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The recordings of failures that students may see, beside the grades in a class's store, so that their reports can be
 * written without grading again. Grades of a store that is older than this have none.
 */
public final class Recordings {
    private final ClassStore store;

    /** @param store stays open for as long as this is used */
    public Recordings(ClassStore store) {
        this.store = store;
    }

    /**
     * Keeps them, unless there are some for this grade.
     *
     * @param traces by the ids of their tests, as students may see them
     */
    public void keep(GradeKey key, SortedMap<String, TraceFile> traces) {
        if (traces.isEmpty()) {
            return;
        }
        store.use(() -> {
            try (Connection connection = store.source().getConnection();
                    PreparedStatement insert = connection.prepareStatement(
                            "insert into recordings values (?, ?, ?, ?, ?) on conflict do nothing")) {
                name(insert, key);
                insert.setBytes(5, packed(traces));
                return insert.executeUpdate();
            }
        });
    }

    /** Those of a grade, by the ids of their tests; none if there are none. */
    public SortedMap<String, TraceFile> of(GradeKey key) {
        return store.use(() -> {
            try (Connection connection = store.source().getConnection();
                    PreparedStatement query = connection.prepareStatement(
                            """
                            select traces from recordings
                            where submission = ? and lab_digest = ? and grader = ? and jdk = ?""")) {
                name(query, key);
                try (ResultSet rows = query.executeQuery()) {
                    return rows.next() ? unpacked(rows.getBytes(1)) : new TreeMap<>();
                }
            }
        });
    }

    private static void name(PreparedStatement statement, GradeKey key) throws SQLException {
        GradeInputs identity = key.identity();
        statement.setString(1, key.submission());
        statement.setString(2, identity.labDigest());
        statement.setString(3, identity.graderVersion());
        statement.setString(4, identity.jdk());
    }

    private static byte[] packed(SortedMap<String, TraceFile> traces) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, TraceFile> trace : traces.entrySet()) {
                zip.putNextEntry(new ZipEntry(trace.getKey()));
                zip.write(TraceJson.bytes(trace.getValue()));
                zip.closeEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
        return bytes.toByteArray();
    }

    private static SortedMap<String, TraceFile> unpacked(byte[] bytes) {
        SortedMap<String, TraceFile> traces = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                traces.put(entry.getName(), TraceJson.read(zip.readAllBytes()));
            }
        } catch (IOException | MalformedTrace e) {
            throw new StoreException("a trace in the grade database is corrupt: " + e.getMessage(), e);
        }
        return traces;
    }
}
