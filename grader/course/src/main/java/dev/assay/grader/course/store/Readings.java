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
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The runs and revisions of a grade database. */
public final class Readings {
    private final StoreDatabase database;
    private LoadedRuns loaded = LoadedRuns.NONE;
    private long writesOfLoaded = -1;

    Readings(StoreDatabase database) {
        this.database = database;
    }

    /** All runs, oldest first, including withdrawn and replaced ones. */
    public List<Run> runs() {
        return current().runs();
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

    /** The course file or the rubric as JSON; empty for the other roles. */
    public String content(Revision revision) {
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
            Map<Long, RunContents> all = current().contents();
            Set<Long> runs = new TreeSet<>(); // An inherited row is stored in one of the bases.
            for (Run run : earlier) {
                for (long one = run.number(); one > 0; one = all.get(one).base()) {
                    runs.add(one);
                }
            }
            runs.forEach(run -> batches.add(new StoreDatabase.Batch(
                    "update delivery set replaced_by = ? where run = ? and account = ? and submission = ? and submitted_at = ?",
                    corrected.stream()
                            .map(row -> List.<Object>of(
                                    next, run, row.account(), row.digest(), StoreDatabase.millis(row.submittedAt())))
                            .toList())));
            return batches;
        });
    }

    /** Stores readings that add to the earlier ones, all or none. */
    public void addAll(List<Reading> readings) {
        database.append("run", first -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>();
            for (int i = 0; i < readings.size(); i++) {
                batches.addAll(inserts(first + i, 0, readings.get(i)));
            }
            return batches;
        });
    }

    /** What a run says about accounts. */
    public List<Fact> facts(Run run) {
        return having(run).contents().get(run.number()).facts();
    }

    /** The rows of a run, without those that a later run has corrected, unless that run is withdrawn. */
    public List<Submission> rows(Run run, Set<Long> withdrawn) {
        return having(run).deliveries(run).stream()
                .filter(one -> !one.isReplaced(withdrawn))
                .map(Delivery::submission)
                .toList();
    }

    /** The runs as the database has them now. */
    synchronized LoadedRuns current() {
        long writes = database.writes();
        loaded = loaded.refreshed(database);
        writesOfLoaded = writes;
        return loaded;
    }

    /** A loop over thousands of runs makes no query for each. Other processes' changes arrive with the next {@link #runs}. */
    private synchronized LoadedRuns having(Run run) {
        boolean isKnown =
                writesOfLoaded == database.writes() && loaded.contents().containsKey(run.number());
        return isKnown ? loaded : current();
    }

    /** The number of the last reading of the same file, or 0. Rows without an ordinal cannot be referred to. */
    private long baseFor(Source source) {
        Function<Source, List<Object>> file = one -> List.of(one.labId(), one.role(), one.name(), one.zone());
        return runs().reversed().stream()
                .filter(one -> file.apply(one.source()).equals(file.apply(source)))
                .findFirst()
                .filter(one -> having(one).deliveries(one).stream().allMatch(row -> row.ordinal() > 0))
                .map(Run::number)
                .orElse(0L);
    }

    private List<StoreDatabase.Batch> inserts(long run, long revision, Reading reading) {
        Source source = reading.source();
        // Pushes only add, and are looked up by their own rows.
        long base = source.role() == Source.Role.PUSHES ? 0 : baseFor(source);
        return base == 0
                ? standalone(run, revision, reading)
                : inserts(run, revision, source, current().contents().get(base).differenceTo(base, reading));
    }

    /** The statements for a run that inherits nothing from earlier ones. */
    static List<StoreDatabase.Batch> standalone(long run, long revision, Reading reading) {
        return inserts(run, revision, reading.source(), RunContents.NONE.differenceTo(0, reading));
    }

    private static List<StoreDatabase.Batch> inserts(
            long run, long revision, Source source, RunContents.Stored stored) {
        List<List<Object>> deliveries = new ArrayList<>();
        List<List<Object>> places = new ArrayList<>();
        for (RunContents.Row one : stored.rows()) {
            Submission row = one.submission();
            long time = StoreDatabase.millis(row.submittedAt());
            deliveries.add(List.of(run, row.account(), row.digest(), time, row.origin(), row.sequence()));
            places.add(List.of(run, row.account(), row.digest(), time, one.ordinal(), row.line()));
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
                        "insert into fact values (?, ?, ?, ?)",
                        stored.statements().stream()
                                .map(one -> List.<Object>of(run, one.account(), one.kind(), one.value()))
                                .toList()),
                new StoreDatabase.Batch("insert into delivery values (?, ?, ?, ?, ?, ?, 0)", deliveries),
                new StoreDatabase.Batch("insert into delivery_place values (?, ?, ?, ?, ?, ?)", places));
    }
}
