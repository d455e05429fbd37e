package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The runs and revisions of a grade database. */
public final class Readings {
    private final StoreDatabase database;

    Readings(StoreDatabase database) {
        this.database = database;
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
     * Stores a reading that adds to the earlier ones, and returns the number of its run.
     *
     * @param corrected the submissions that it replaces in the earlier runs
     */
    public long add(Reading reading, List<Run> earlier, List<Submission> corrected) {
        return database.append("run", next -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>(inserts(next, 0, reading));
            earlier.forEach(run -> batches.add(new StoreDatabase.Batch(
                    "update delivery set replaced_by = ? where run = ? and account = ? and submission = ? and submitted_at = ?",
                    corrected.stream()
                            .map(row -> List.<Object>of(
                                    next,
                                    run.number(),
                                    row.account(),
                                    row.digest(),
                                    StoreDatabase.millis(row.submittedAt())))
                            .toList())));
            return batches;
        });
    }

    /** What a run says about accounts. */
    public List<Fact> facts(Run run) {
        return database.query(
                "select account, kind, value from fact where run = ? order by account, kind, value",
                row -> new Fact(row.getString(1), Fact.Kind.valueOf(row.getString(2)), row.getString(3)),
                run.number());
    }

    /** The rows of a run, without those that a later run has corrected, unless that run is withdrawn. */
    public List<Submission> rows(Run run, Set<Long> withdrawn) {
        return deliveries(run, row -> row).stream()
                .filter(one -> !one.isReplaced(withdrawn))
                .map(Delivery::submission)
                .toList();
    }

    /** @param share may return an equal submission that is already in memory */
    List<Delivery> deliveries(Run run, UnaryOperator<Submission> share) {
        return database.query(
                """
                select account, submission, submitted_at, origin, sequence, coalesce(line, 0), coalesce(ordinal, 0),
                    replaced_by
                from delivery left join delivery_place using (run, account, submission, submitted_at)
                where run = ? order by ordinal, account, submitted_at, submission""",
                row -> new Delivery(
                        run,
                        share.apply(new Submission(
                                row.getString(1),
                                row.getString(2),
                                StoreDatabase.time(row.getLong(3)),
                                row.getString(4),
                                row.getLong(5),
                                row.getLong(6))),
                        row.getInt(7),
                        row.getLong(8)),
                run.number());
    }

    static List<StoreDatabase.Batch> inserts(long run, long revision, Reading reading) {
        Source source = reading.source();
        List<List<Object>> deliveries = new ArrayList<>();
        List<List<Object>> places = new ArrayList<>();
        for (Submission row : reading.rows()) {
            long time = StoreDatabase.millis(row.submittedAt());
            deliveries.add(List.of(run, row.account(), row.digest(), time, row.origin(), row.sequence()));
            places.add(List.of(run, row.account(), row.digest(), time, deliveries.size(), row.line()));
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
