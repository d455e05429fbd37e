package dev.assay.grader.course.store;

import com.google.gson.Gson;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Where the grades of a class are kept: a file (SQLite), or a PostgreSQL server by its URL; the same statements serve
 * both. Every grade is written by itself as soon as it is there, so whoever is interrupted goes on where they were.
 * Safe for use by several threads, and by several processes.
 */
public final class ClassStore implements AutoCloseable {
    private final StoreDatabase database;
    private final Readings readings;
    private final History history;
    private final SnapshotLoader snapshots;
    private volatile Runnable afterLastWrite = () -> {};
    private long writesAtCheckpoint;

    /** The store in a database that has today's tables. Closing the store closes the database. */
    public ClassStore(StoreDatabase database) {
        this.database = database;
        this.history = new History(database);
        this.readings = new Readings(database);
        this.snapshots = new SnapshotLoader(database, history, readings);
    }

    /**
     * Opens a store; makes it where there is none. Commands use {@code Conversion.open}, which also takes an older one.
     *
     * @param place a file, or {@code postgresql://HOST/DATABASE?user=...&password=...}
     * @throws StoreException if it cannot be opened, or another version of Assay has made it
     */
    public static ClassStore open(String place) {
        StoreDatabase database = StoreDatabase.open(place);
        if (database.version() < StoreDatabase.VERSION) {
            database.close();
            throw new StoreException(
                    "the grade database %s has not been converted; run `assay class update`"
                            .formatted(StoreDatabase.shown(place)),
                    null);
        }
        return new ClassStore(database);
    }

    /** The file of the SQLite database at a place; empty for a server. */
    public static Optional<Path> fileOf(String place) {
        return StoreDatabase.fileOf(place);
    }

    /** How far the history goes; empty if it has not recorded a course file. */
    public Optional<StorePosition> position() {
        return StorePosition.of(database);
    }

    /** Sets what runs before each write. It can prevent the write by throwing an exception. */
    public void beforeWrite(Runnable action) {
        database.beforeWrite(action);
    }

    /** Sets what runs at each {@link #checkpoint} that follows a write, while the store can still be read. */
    public void afterLastWrite(Runnable action) {
        afterLastWrite = action;
    }

    /**
     * A grade that was made before.
     *
     * @return its score.json, if there is one under this key; always the same one, if there are several
     */
    public Optional<byte[]> score(GradeKey key) {
        List<byte[]> all = scores(key);
        return all.size() < 2
                ? all.stream().findFirst()
                : all.stream().min(Comparator.comparing(json -> StoredScore.read(json).dependsOnMachine()));
    }

    /** How long a grade took on the machine that made it; zero if it is not stored. */
    public Duration gradingTime(GradeKey key) {
        GradeInputs inputs = key.identity();
        return database.query(
                        "select coalesce(max(millis), 0) from grade where submission = ? and lab_digest = ? and grader = ? and jdk = ?",
                        row -> Duration.ofMillis(row.getLong(1)),
                        key.submission(), inputs.labKey(), inputs.graderVersion(), inputs.jdk())
                .getFirst();
    }

    /** A grade that need not be made again, because every machine would give the same one. */
    public Optional<byte[]> reusableScore(GradeKey key) {
        return score(key).filter(json -> !StoredScore.read(json).dependsOnMachine());
    }

    /** The key of an unreadable submission's score, which cannot be computed again. */
    public Optional<GradeKey> keyOfUnreadable(String digest) {
        return database.query("select lab_digest, grader, jdk from grade where submission = ?",
                        row -> new GradeKey(digest, inputs(row)),
                        digest)
                .stream()
                .findFirst();
    }

    private List<byte[]> scores(GradeKey key) {
        return database.query(
                        """
                        select score_digest, score_json from grade
                        where submission = ? and lab_digest = ? and grader = ? and jdk = ?
                        order by score_digest""",
                        row -> StoreCheck.score(database, row),
                        key.submission(),
                        key.identity().labKey(),
                        key.identity().graderVersion(),
                        key.identity().jdk());
    }

    /**
     * Keeps a grade.
     *
     * @param chains how its failures came about, by the ids of their tests
     * @return whether it agrees with whatever was kept under this key before. If it does not, a grade was no pure
     *     function, and somebody has to find out why; both are kept
     */
    public boolean keep(GradeKey key, byte[] scoreJson, StoredGrade.Cost cost, Map<String, String> chains) {
        GradeInputs identity = key.identity();
        // Before the grade: who finds one finds all of it.
        chains.forEach((test, chain) -> database.updateAside(
                "insert into failure values (?, ?, ?, ?, ?, ?) on conflict do nothing",
                key.submission(), identity.labKey(), identity.graderVersion(), identity.jdk(), test, chain));
        database.updateAside(
                "insert into grade values (?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
                key.submission(), identity.labKey(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson),
                scoreJson, cost.millis(), cost.fuel());
        List<byte[]> all = scores(key);
        return all.size() == 1 || all.stream().filter(json -> !StoredScore.read(json).dependsOnMachine()).count() < 2;
    }

    /** Keeps sources, so that they can be graded again. */
    public void keep(SubmittedSources submission) {
        if (!hasSources(submission.digest())) {
            database.updateAside(
                    "insert into submission values (?, ?) on conflict do nothing",
                    submission.digest(),
                    Zips.pack(
                            submission.files(),
                            SourceFile::path,
                            file -> file.text().getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Sources that were kept. */
    public Optional<SubmittedSources> submission(String digest) {
        Optional<SubmittedSources> sources = database
                .query("select sources from submission where digest = ?", row -> row.getBytes(1), digest)
                .stream()
                .findFirst()
                .map(zip -> SubmittedSources.of(
                        Zips.unpack(zip).entrySet().stream()
                                .map(file -> SourceFile.of(
                                        file.getKey(), new String(file.getValue(), StandardCharsets.UTF_8)))
                                .toList(),
                        List.of()));
        if (sources.isPresent() && !sources.get().digest().equals(digest)) {
            throw database.damaged("submission %s does not match its digest".formatted(Submission.abbreviate(digest)));
        }
        return sources;
    }

    /** Records the score that counts for an attempt. */
    public void note(String labId, Submission submission, GradeKey key, byte[] scoreJson) {
        GradeInputs identity = key.identity();
        String student = submission.account();
        long time = StoreDatabase.millis(submission.submittedAt());
        recount(labId, student, key, scoreJson);
        database.update(
                "insert into handin values (?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
                labId, student, key.submission(), time,
                identity.labKey(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson));
    }

    /** Notes which grade counts from now on for a submission of a student, whenever it was handed in. */
    public void recount(String labId, String studentId, GradeKey key, byte[] scoreJson) {
        GradeInputs identity = key.identity();
        List<GradeInputs> earlier = database.query(
                "select distinct lab_digest, grader, jdk from handin where lab = ? and student = ? and submission = ?",
                ClassStore::inputs, labId, studentId, key.submission());
        for (GradeInputs old : earlier) {
            if (!old.hasSameLabAs(identity)) {
                history.record(labId, Setting.REPLACED_LAB + identity.labKey(), "");
                history.record(labId, Setting.REPLACED_LAB + old.labKey(), Long.toString(System.currentTimeMillis()));
            }
        }
        // In one transaction, so that no interruption leaves a lower score without the record of its fall.
        List<StoreDatabase.Batch> writes =
                new ArrayList<>(new LoweredScores(database).recording(labId, studentId, key.submission(), scoreJson));
        writes.add(StoreDatabase.Batch.of(
                """
                update handin set lab_digest = ?, grader = ?, jdk = ?, score_digest = ?
                where lab = ? and student = ? and submission = ? and score_digest <> ?""",
                identity.labKey(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson),
                labId, studentId, key.submission(), Sha256.hex(scoreJson)));
        database.transaction(writes);
    }

    /** The versions of a lab that have scored any attempt, including attempts that no longer count. */
    public List<String> labDigests(String labId) {
        return database.query("select distinct lab_digest, grader, jdk from handin where lab = ?", ClassStore::inputs, labId)
                .stream().map(GradeInputs::labDigest).distinct().toList();
    }

    /** In every table, the column lab_digest holds a {@link GradeInputs#labKey}. */
    private static GradeInputs inputs(ResultSet row) throws SQLException {
        return GradeInputs.ofKey(row.getString(1), row.getString(2), row.getString(3));
    }

    /** All that final grades are calculated from, as of now. */
    public Snapshot snapshot() {
        return snapshots.load();
    }

    /** A number that changes whenever any process writes something that a {@link #snapshot} shows, except a heartbeat. */
    public long changes() {
        return ChangeCount.ANY.read(database);
    }

    /** Counts the writes through this object. */
    public long writes() {
        return database.writes();
    }

    /** The score.json of a stored grade. */
    public byte[] scoreJson(StoredGrade grade) {
        return database.query(
                        "select score_digest, score_json from grade where submission = ? and score_digest = ?",
                        row -> StoreCheck.score(database, row), grade.key().submission(), grade.digest())
                .stream()
                .findFirst()
                .orElseThrow(() -> database.damaged("a score is missing"));
    }

    /** Whether the sources with this digest are stored. */
    public boolean hasSources(String digest) {
        return !database.query("select 1 from submission where digest = ?", row -> 1, digest).isEmpty();
    }

    /** The same intake, which gives an unchanged file whose encoding was guessed the text that is stored for it. */
    public Intake keepingTexts(Intake intake) {
        return intake.keepingTexts(new EarlierTexts(database)::has);
    }

    /** Deletes a student's data, rewrites the database, and returns what remains in its files. This cannot be undone. */
    public List<String> erase(Erasure.Request request, String reason) {
        new Erasure(database, readings, request).erase(history, reason);
        return database.compact(Erasure.TABLES);
    }

    /** Renames assignments. */
    public Renaming renaming() {
        return new Renaming(database);
    }

    /** The uploaded files that were not graded. */
    public LeftOutFiles leftOutFiles() {
        return new LeftOutFiles(database);
    }

    /** The students' design answers. */
    public DesignAnswers designAnswers() {
        return new DesignAnswers(database);
    }

    /** The links, sessions, tokens and identities with which people sign in to the course's server. */
    public Credentials credentials() {
        return new Credentials(database);
    }

    /** The traces of failures. */
    public Recordings recordings() {
        return new Recordings(database);
    }

    /** The connections, for the library that keeps the grading queue in a table of this database. */
    public DataSource source() {
        return database.source();
    }

    /** Calls that library, and once more if the connection was lost. */
    public <T> T retrying(Supplier<T> call) {
        return database.use(call::get);
    }

    /** The names of the tasks in the grading queue. */
    public List<String> queuedTasks() {
        return database.query("select distinct task_name from scheduled_tasks", row -> row.getString(1));
    }

    /** The runs and revisions. */
    public Readings readings() {
        return readings;
    }

    /** What the course's server has accepted. */
    public UploadRows uploads() {
        return new UploadRows(database);
    }

    /** The repositories and pushes on GitHub. */
    public Pushes pushes() {
        return new Pushes(database);
    }

    /** The final grades that the last update printed. */
    public ReportedGrades reportedGrades() {
        return new ReportedGrades(database);
    }

    /** The grades that have been released. */
    public Releases releases() {
        return new Releases(database);
    }

    /** The decisions and recorded settings. */
    public History history() {
        return history;
    }

    /** The type of the network file system that the store's file is on; empty if it is local or on a server. */
    public Optional<String> networkFileSystem() {
        return database.networkFileSystem();
    }

    /** Notes which accounts have similar submissions for a lab, in place of what was known of that. */
    public void note(String labId, Similarity similarity) {
        database.update(
                """
                insert into similarity values (?, ?)
                on conflict (lab) do update set result = excluded.result""",
                labId, new Gson().toJson(similarity));
    }

    /** Which submissions for a lab look alike; empty if nobody has compared them. */
    public Optional<Similarity> similarity(String labId) {
        return database.query("select result from similarity where lab = ?", row -> row.getString(1), labId).stream()
                .findFirst()
                .map(json -> new Gson().fromJson(json, Similarity.class));
    }

    /**
     * Makes damage to the history that has been written so far detectable, and also its loss. Closing does this too, so
     * only a process that stays running has to call it. It does nothing unless this object has written since the last one.
     */
    public synchronized void checkpoint() {
        long writes = writes();
        if (writes != writesAtCheckpoint) {
            HistoryChecksum.extend(database);
            afterLastWrite.run();
            writesAtCheckpoint = writes;
        }
    }

    @Override
    public void close() {
        try (database) {
            if (!database.isClosed()) {
                checkpoint();
            }
        }
    }
}
