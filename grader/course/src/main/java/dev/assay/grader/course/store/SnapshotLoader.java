package dev.assay.grader.course.store;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.read.CourseJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads a {@link Snapshot}. It keeps the runs, scores and releases that it has parsed, and so reads little the next time. */
final class SnapshotLoader {
    private final StoreDatabase database;
    private final History history;
    private final Readings readings;
    private final ParsedGrades grades;
    private final Map<String, StoredScore> loweredScores = new HashMap<>();

    private Map<String, Release> releasesByJson = Map.of();
    private List<Revision> revisionsOfOrigins;
    private long rewritesOfOrigins;
    private Snapshot.Origins origins;

    /** A row of the table {@code handin}. */
    private record Handin(String labId, Submission.Key key, ParsedGrades.Id grade, boolean isMarkedLatest) {}

    SnapshotLoader(StoreDatabase database, History history, Readings readings) {
        this.database = database;
        this.history = history;
        this.readings = readings;
        grades = new ParsedGrades(database);
    }

    /** Reads in one transaction, so that an upload that is being filed is either unfiled or in a run. */
    Snapshot load() {
        // Otherwise another thread could load runs that are newer than the transaction.
        synchronized (readings) {
            return database.reading(this::read);
        }
    }

    private Snapshot read() {
        List<Entry> entries = history.entries();
        record Field(String labId, Source.Role role) {}
        Map<Field, Revision> latest = new LinkedHashMap<>();
        List<Revision> revisions = readings.revisions();
        revisions.forEach(one -> latest.put(new Field(one.labId(), one.role()), one));
        Optional<CourseFile> course = Optional.empty();
        Map<String, Rubric> rubrics = new TreeMap<>();
        for (Revision revision : latest.values()) {
            if (revision.role() == Source.Role.COURSE) {
                course = Optional.of(CourseJson.stored(readings.content(revision)));
            } else if (revision.role() == Source.Role.RUBRIC) {
                rubrics.put(revision.labId(), Rubric.fromJson(readings.content(revision)));
            }
        }
        Map<Setting, String> settings = new HashMap<>();
        database.forEach(
                "select lab, name, value from setting where name not like '%s%%' and name not like '%s%%'"
                        .formatted(History.EXPORTED, History.UPLOAD),
                row -> settings.put(new Setting(row.getString(1), row.getString(2)), row.getString(3)));
        LoadedRuns loaded = readings.current();
        List<Run> runs = loaded.runs();
        if (!revisions.equals(revisionsOfOrigins) || loaded.rewrites() != rewritesOfOrigins) {
            origins = new OriginLoader(readings, revisions, runs).load(course);
            revisionsOfOrigins = revisions;
            rewritesOfOrigins = loaded.rewrites();
        }
        Map<Long, List<Fact>> facts = new HashMap<>();
        runs.forEach(run ->
                facts.put(run.number(), loaded.contents().get(run.number()).facts()));
        List<Student> students = database.query(
                "select id, name, email from student",
                row -> new Student(row.getString(1), row.getString(2), row.getString(3)));
        return new Snapshot(
                entries,
                List.copyOf(latest.values()),
                origins,
                course,
                rubrics,
                settings,
                students,
                runs,
                facts,
                labs(loaded),
                releases(),
                new UploadRows(database).forSnapshot(),
                Instant.now());
    }

    private Map<String, Map<String, List<Release>>> releases() {
        Map<String, Release> parsed = new HashMap<>();
        Map<String, Release> before = releasesByJson;
        var releases = new Releases(database)
                .all(json -> parsed.computeIfAbsent(
                        json, _ -> before.containsKey(json) ? before.get(json) : Releases.parse(json)));
        releasesByJson = parsed;
        return releases;
    }

    private Map<String, Snapshot.Lab> labs(LoadedRuns loaded) {
        List<Handin> all = handins();
        grades.keepOnly(all.stream().map(Handin::grade).toList());
        Map<String, List<Handin>> handins = all.stream().collect(Collectors.groupingBy(Handin::labId));
        Map<String, List<Delivery>> deliveries = new HashMap<>();
        handins.keySet().forEach(labId -> deliveries.put(labId, new ArrayList<>()));
        for (Run run : loaded.runs()) {
            if (!run.labId().isEmpty()) {
                deliveries.computeIfAbsent(run.labId(), _ -> new ArrayList<>()).addAll(loaded.deliveries(run));
            }
        }
        Map<String, Snapshot.Lab> labs = new TreeMap<>();
        deliveries.forEach((id, own) -> labs.put(id, lab(id, own, handins.getOrDefault(id, List.of()))));
        return labs;
    }

    private List<Handin> handins() {
        Map<List<String>, GradeInputs> inputs = new HashMap<>();
        return database.query("""
                select h.student, h.submission, h.submitted_at, h.lab_digest, h.grader, h.jdk, h.score_digest,
                    l.submission, h.lab
                from handin h left join latest l on l.lab = h.lab and l.student = h.student and l.submission = h.submission
                order by h.lab, h.student, h.submission, h.submitted_at""", row -> {
            Submission.Key key =
                    new Submission.Key(row.getString(1), row.getString(2), StoreDatabase.time(row.getLong(3)));
            GradeInputs identity = inputs.computeIfAbsent(
                    List.of(row.getString(4), row.getString(5), row.getString(6)),
                    columns -> GradeInputs.ofKey(columns.get(0), columns.get(1), columns.get(2)));
            var grade = new ParsedGrades.Id(new GradeKey(key.digest(), identity), row.getString(7));
            return new Handin(row.getString(9), key, grade, row.getString(8) != null);
        });
    }

    private Snapshot.Lab lab(String labId, List<Delivery> deliveries, List<Handin> handins) {
        Map<Submission.Key, StoredGrade> counting = new LinkedHashMap<>();
        handins.forEach(one -> counting.put(one.key(), grades.get(one.grade())));
        Pushes pushes = new Pushes(database);
        return new Snapshot.Lab(
                List.copyOf(deliveries),
                counting,
                handins.stream().filter(Handin::isMarkedLatest).map(Handin::key).collect(Collectors.toSet()),
                pushes.repositories(labId),
                pushes.all(labId),
                new LoweredScores(database).of(labId, loweredScores),
                new DesignAnswers(database).versions(labId));
    }
}
