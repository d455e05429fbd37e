package dev.assay.grader.course;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The runs and revisions of a grade database. */
public final class Readings {
    private final StoreDatabase database;
    private final History history;

    Readings(StoreDatabase database, History history) {
        this.database = database;
        this.history = history;
    }

    /** All runs, oldest first, including withdrawn and replaced ones. */
    public List<Run> runs() {
        return database.query(
                """
                select id, lab, coalesce(role, 'COMMAND'), source, zone, coalesce(files, ''), coalesce(worksheet, ''),
                    coalesce(options, ''), coalesce(revision, 0), started_at, finished,
                    (select count(*) from delivery where delivery.run = run.id)
                from run left join run_source on run_source.run = run.id order by id""",
                row -> new Run(
                        row.getLong(1),
                        new Source(
                                row.getString(2),
                                Source.Role.valueOf(row.getString(3)),
                                row.getString(4),
                                row.getString(5),
                                new Source.Digests(row.getString(6), row.getString(7), row.getString(8))),
                        row.getLong(9),
                        StoreDatabase.time(row.getLong(10)),
                        row.getInt(11) == 1,
                        row.getInt(12)));
    }

    /** All revisions, oldest first. */
    public List<Revision> revisions() {
        return database.query(
                "select id, lab, role, digest, recorded_at, is_old_copy from revision order by id",
                row -> new Revision(
                        row.getLong(1),
                        row.getString(2),
                        Source.Role.valueOf(row.getString(3)),
                        row.getString(4),
                        Instant.ofEpochMilli(row.getLong(5)),
                        row.getInt(6) == 1));
    }

    String content(Revision revision) {
        return database.query("select content from revision where id = ?", row -> row.getString(1), revision.number())
                .getFirst();
    }

    /**
     * Stores a revision with all its files, or nothing.
     *
     * @param content the course file or the rubric as JSON; empty for the other roles
     */
    public void add(Revision revision, String content, List<Reading> readings) {
        database.append("revision", number -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>(List.of(StoreDatabase.Batch.of(
                    "insert into revision values (?, ?, ?, ?, ?, ?, ?)",
                    number,
                    revision.labId(),
                    revision.role().name(),
                    revision.digest(),
                    revision.recordedAt().toEpochMilli(),
                    revision.isOldCopy() ? 1 : 0,
                    content)));
            long run = database.nextNumber("run");
            for (Reading reading : readings) {
                batches.addAll(inserts(run++, number, reading));
            }
            return batches;
        });
    }

    /**
     * Stores a reading that adds to the earlier ones, unless it only repeats the lab's last run.
     *
     * @param isRoster whether the instructor wrote the source, so that a changed row is a correction. A changed entry
     *     in a platform's download is a new attempt, unless the time zone has changed
     */
    public RosterChanges add(Reading reading, boolean isRoster) {
        Source source = reading.source();
        Set<Long> withdrawn = history.withdrawnRuns();
        List<Run> earlier = runs().stream()
                .filter(run -> run.labId().equals(source.labId()) && !withdrawn.contains(run.number()))
                .toList();
        if (!earlier.isEmpty() && repeats(reading, earlier.getLast(), withdrawn)) {
            return new RosterChanges(earlier.getLast().number(), List.of(), List.of());
        }
        List<Run> comparable = ReplacedRuns.ofSameFile(source, earlier).stream()
                .filter(run -> isRoster || !run.source().zone().equals(source.zone()))
                .toList();
        RosterChanges changes = RosterChanges.between(
                comparable.stream()
                        .flatMap(run -> rows(run.number(), withdrawn).stream())
                        .toList(),
                reading.rows());
        long number = database.append("run", next -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>(inserts(next, 0, reading));
            comparable.forEach(run -> batches.add(new StoreDatabase.Batch(
                    "update delivery set replaced_by = ? where run = ? and account = ? and submission = ? and submitted_at = ?",
                    changes.replaced().stream()
                            .map(row -> List.<Object>of(
                                    next,
                                    run.number(),
                                    row.account(),
                                    row.submission(),
                                    StoreDatabase.millis(row.submittedAt())))
                            .toList())));
            return batches;
        });
        return new RosterChanges(number, changes.replaced(), isRoster ? changes.absent() : List.of());
    }

    private boolean repeats(Reading reading, Run last, Set<Long> withdrawn) {
        return last.isFinished()
                && last.source().equals(reading.source())
                && rows(last.number(), withdrawn).equals(reading.rows())
                && Set.copyOf(reading.facts())
                        .equals(Set.copyOf(database.query(
                                "select account, kind, value from fact where run = ?",
                                row -> new Fact(
                                        row.getString(1), Fact.Kind.valueOf(row.getString(2)), row.getString(3)),
                                last.number())));
    }

    /** The rows of a run, without those that a later run has corrected, unless that run is withdrawn. */
    public List<Reading.Row> rows(long run, Set<Long> withdrawn) {
        return database
                .query(
                        """
                select account, submission, submitted_at, origin, sequence, coalesce(line, 0), replaced_by
                from delivery left join delivery_place using (run, account, submission, submitted_at)
                where run = ? order by ordinal, account, submitted_at, submission""",
                        row -> row.getLong(7) == 0 || withdrawn.contains(row.getLong(7))
                                ? Optional.of(row(row))
                                : Optional.<Reading.Row>empty(),
                        run)
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Reads the first six columns, which are in the order of the record's components. */
    static Reading.Row row(ResultSet row) throws SQLException {
        return new Reading.Row(
                row.getString(1),
                row.getString(2),
                StoreDatabase.time(row.getLong(3)),
                row.getString(4),
                row.getLong(5),
                row.getLong(6));
    }

    static List<StoreDatabase.Batch> inserts(long run, long revision, Reading reading) {
        Source source = reading.source();
        List<List<Object>> deliveries = new ArrayList<>();
        List<List<Object>> places = new ArrayList<>();
        for (Reading.Row row : reading.rows()) {
            long time = StoreDatabase.millis(row.submittedAt());
            deliveries.add(List.of(run, row.account(), row.submission(), time, row.origin(), row.sequence()));
            places.add(List.of(run, row.account(), row.submission(), time, deliveries.size(), row.line()));
        }
        return List.of(
                StoreDatabase.Batch.of(
                        "insert into run values (?, ?, ?, ?, ?, 1)",
                        run,
                        source.labId(),
                        source.name(),
                        source.zone(),
                        Instant.now().toEpochMilli()),
                StoreDatabase.Batch.of(
                        "insert into run_source values (?, ?, ?, ?, ?, ?)",
                        run,
                        source.role().name(),
                        revision,
                        source.digests().files(),
                        source.digests().worksheet(),
                        source.digests().options()),
                new StoreDatabase.Batch(
                        "insert into fact values (?, ?, ?, ?) on conflict do nothing",
                        reading.facts().stream()
                                .map(fact -> List.<Object>of(
                                        run, fact.account(), fact.kind().name(), fact.value()))
                                .toList()),
                new StoreDatabase.Batch("insert into delivery values (?, ?, ?, ?, ?, ?, 0)", deliveries),
                new StoreDatabase.Batch("insert into delivery_place values (?, ?, ?, ?, ?, ?)", places));
    }
}
