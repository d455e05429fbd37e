package dev.assay.grader.course.store;

import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.input.trace.MalformedTrace;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.input.trace.TraceJson;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The traces of failures that students may see, so that reports can be written without grading again. The oldest databases have none. */
public final class Recordings {
    private final StoreDatabase database;

    Recordings(StoreDatabase database) {
        this.database = database;
    }

    /** Stores a grade's traces, by the ids of their tests, unless it has some already. */
    public void keep(GradeKey key, SortedMap<String, TraceFile> traces) {
        if (!traces.isEmpty()) {
            database.updateAside(
                    "insert into recordings values (?, ?, ?, ?, ?) on conflict do nothing",
                    key.submission(),
                    key.identity().labKey(),
                    key.identity().graderVersion(),
                    key.identity().jdk(),
                    Zips.pack(traces.keySet(), test -> test, test -> TraceJson.bytes(traces.get(test))));
        }
    }

    /** A grade's traces, by the ids of their tests. */
    public SortedMap<String, TraceFile> of(GradeKey key) {
        SortedMap<String, TraceFile> traces = new TreeMap<>();
        for (Map<String, byte[]> files : database.query(
                "select traces from recordings where submission = ? and lab_digest = ? and grader = ? and jdk = ?",
                row -> Zips.unpack(row.getBytes(1)),
                key.submission(),
                key.identity().labKey(),
                key.identity().graderVersion(),
                key.identity().jdk())) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                try {
                    traces.put(file.getKey(), TraceJson.read(file.getValue()));
                } catch (MalformedTrace e) {
                    throw new StoreException("a trace in the grade database is corrupt: " + e.getMessage(), e);
                }
            }
        }
        return traces;
    }
}
