package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All runs with their contents at one moment. A served course has thousands of runs and gains one every few seconds, so
 * {@link #refreshed} reads only the new ones.
 *
 * @param rewrites the count of {@link ChangeCount#REWRITES} at that moment
 * @param runs oldest first
 * @param contents by the number of the run
 */
record LoadedRuns(long rewrites, List<Run> runs, Map<Long, RunContents> contents) {
    static final LoadedRuns NONE = new LoadedRuns(0, List.of(), Map.of());

    /** The runs that the database has now. */
    LoadedRuns refreshed(StoreDatabase database) {
        long rewritesNow = ChangeCount.REWRITES.read(database);
        long lastNow = database.nextNumber("run") - 1;
        if (rewritesNow == rewrites && lastNow == last()) {
            return this;
        }
        boolean isOnlyExtended = rewritesNow == rewrites && lastNow > last() && !isCorrectedSince(database);
        return (isOnlyExtended ? this : NONE).upTo(lastNow, rewritesNow, database);
    }

    List<Delivery> deliveries(Run run) {
        return contents.get(run.number()).rows().stream()
                .map(row -> new Delivery(run, row.submission(), row.ordinal(), row.replacedBy()))
                .toList();
    }

    private long last() {
        return runs.isEmpty() ? 0 : runs.getLast().number();
    }

    private boolean isCorrectedSince(StoreDatabase database) {
        // The first condition lets SQLite use the partial index.
        return !database.query(
                        "select 1 from delivery where replaced_by > 0 and replaced_by > ? limit 1", _ -> 1, last())
                .isEmpty();
    }

    private LoadedRuns upTo(long end, long rewritesNow, StoreDatabase database) {
        Map<Long, List<RunContents.Statement>> statements = byRun(
                database,
                """
                select distinct run, account, kind, value from fact
                where run > ? and run <= ? order by run, account, kind, value""",
                row -> new RunContents.Statement(row.getString(2), row.getString(3), row.getString(4)),
                end);
        Map<Long, List<RunContents.Row>> rows = byRun(
                database,
                """
                select run, account, submission, submitted_at, origin, sequence, coalesce(line, 0), coalesce(ordinal, 0),
                    replaced_by
                from delivery left join delivery_place using (run, account, submission, submitted_at)
                where run > ? and run <= ? order by run, ordinal, account, submitted_at, submission""",
                row -> new RunContents.Row(
                        new Submission(
                                row.getString(2),
                                row.getString(3),
                                StoreDatabase.time(row.getLong(4)),
                                row.getString(5),
                                row.getLong(6),
                                row.getLong(7)),
                        row.getInt(8),
                        row.getLong(9)),
                end);
        Map<Long, RunContents> all = new HashMap<>(contents);
        List<Run> allRuns = new ArrayList<>(runs);
        allRuns.addAll(database.query(
                """
                select id, lab, coalesce(role, 'COMMAND'), source, zone, coalesce(files, ''), coalesce(worksheet, ''),
                    coalesce(options, ''), coalesce(revision, 0), started_at, finished
                from run left join run_source on run_source.run = run.id where id > ? and id <= ? order by id""",
                row -> {
                    long run = row.getLong(1);
                    var stored = new RunContents.Stored(
                            statements.getOrDefault(run, List.of()), rows.getOrDefault(run, List.of()));
                    all.put(run, RunContents.of(run, stored, all));
                    return new Run(
                            run,
                            new Source(
                                    row.getString(2),
                                    Source.Role.valueOf(row.getString(3)),
                                    row.getString(4),
                                    row.getString(5),
                                    new Source.Digests(row.getString(6), row.getString(7), row.getString(8))),
                            row.getLong(9),
                            StoreDatabase.time(row.getLong(10)),
                            row.getInt(11) == 1,
                            all.get(run).rows().size());
                },
                last(),
                end));
        return new LoadedRuns(rewritesNow, List.copyOf(allRuns), all);
    }

    /** Groups the rows of the runs after these by their first column. */
    private <T> Map<Long, List<T>> byRun(StoreDatabase database, String sql, StoreDatabase.Row<T> reader, long end) {
        Map<Long, List<T>> grouped = new HashMap<>();
        database.query(sql, row -> Map.entry(row.getLong(1), reader.read(row)), last(), end)
                .forEach(one -> grouped.computeIfAbsent(one.getKey(), _ -> new ArrayList<>())
                        .add(one.getValue()));
        return grouped;
    }
}
