package dev.assay.grader.course;

import com.google.gson.Gson;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.io.Sha256;
import dev.assay.grader.score.GradeInputs;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;

/**
 * Where the grades of a class are kept: a file (SQLite), or a PostgreSQL server by its URL; the same statements serve
 * both. Every grade is written by itself as soon as it is there, so whoever is interrupted goes on where they were.
 * Safe for use by several threads, and by several processes.
 */
public final class ClassStore implements AutoCloseable {
    private static final long UNKNOWN = -1;
    /** What a submission that could not be taken in is called by, before the digest of its score.json. */
    static final String UNREAD = "unread-";

    private final StoreDatabase database;
    private final Readings readings;
    private final History history;
    private Ledger ledger;
    private long writesOfLedger = -1;

    private ClassStore(StoreDatabase database) {
        this.database = database;
        this.history = new History(database);
        this.readings = new Readings(database, history);
    }

    /**
     * Opens a store; makes it where there is none, and brings one of an older Assay up to date.
     *
     * @param place a file, or {@code postgresql://HOST/DATABASE?user=...&password=...}
     * @throws StoreException if it cannot be opened, or a newer Assay has made it
     */
    public static ClassStore open(String place) {
        return new ClassStore(StoreDatabase.open(place));
    }

    /** The same store for those who have statements of their own, see {@link #use}. */
    DataSource source() {
        return database.source();
    }

    /** Something that a store is asked or told, and may be asked or told twice. */
    interface Use<T> {
        T once() throws SQLException;
    }

    /** Does it again if it fails: a server may have been started anew since somebody last spoke with it. */
    <T> T use(Use<T> use) {
        return database.use(use);
    }

    // --------------------------------------------------------------------------------------------------------- grades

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

    /** A grade that need not be made again, because every machine would give the same one. */
    Optional<byte[]> reusableScore(GradeKey key) {
        return score(key).filter(json -> !StoredScore.read(json).dependsOnMachine());
    }

    /** The key of an unreadable submission's score, which cannot be computed again. */
    Optional<GradeKey> keyOfUnreadable(String digest) {
        return database.query("select lab_digest, grader, jdk from grade where submission = ?",
                        row -> new GradeKey(digest, new GradeInputs(row.getString(1), row.getString(2), row.getString(3))),
                        digest)
                .stream()
                .findFirst();
    }

    private List<byte[]> scores(GradeKey key) {
        return database.query(
                        """
                        select score_json from grade
                        where submission = ? and lab_digest = ? and grader = ? and jdk = ?
                        order by score_digest""",
                        row -> row.getBytes(1),
                        key.submission(),
                        key.identity().labDigest(),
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
    public boolean keep(GradeKey key, byte[] scoreJson, Attempt.Cost cost, Map<String, String> chains) {
        GradeInputs identity = key.identity();
        // Before the grade: who finds one finds all of it.
        chains.forEach((test, chain) -> database.update(
                "insert into failure values (?, ?, ?, ?, ?, ?) on conflict do nothing",
                key.submission(), identity.labDigest(), identity.graderVersion(), identity.jdk(), test, chain));
        database.update(
                "insert into grade values (?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
                key.submission(), identity.labDigest(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson),
                scoreJson, cost.millis(), cost.fuel());
        List<byte[]> all = scores(key);
        return all.size() == 1 || all.stream().filter(json -> !StoredScore.read(json).dependsOnMachine()).count() < 2;
    }

    /** Keeps sources, so that they can be graded again. */
    public void keep(SubmittedSources submission) {
        if (database.query("select 1 from submission where digest = ?", row -> 1, submission.digest()).isEmpty()) {
            database.update(
                    "insert into submission values (?, ?) on conflict do nothing",
                    submission.digest(), PackedSources.pack(submission));
        }
    }

    /** Sources that were kept. */
    public Optional<SubmittedSources> submission(String digest) {
        return database.query("select sources from submission where digest = ?", row -> row.getBytes(1), digest).stream()
                .findFirst()
                .map(PackedSources::unpack);
    }

    // --------------------------------------------------------------------------------------------------------- people

    /** Notes that somebody takes the course; what is said of them replaces what was known, and silence does not. */
    public void note(Student student) {
        database.update(
                """
                insert into student values (?, ?, ?)
                on conflict (id) do update set
                    name = case when excluded.name = excluded.id then student.name else excluded.name end,
                    email = case when excluded.email = '' then student.email else excluded.email end""",
                student.id(), student.name(), student.email());
    }

    /** Records the score that counts for an attempt. */
    public void note(String labId, Handin handin, GradeKey key, byte[] scoreJson) {
        GradeInputs identity = key.identity();
        String student = handin.student().id();
        long time = handin.submittedAt().map(Instant::toEpochMilli).orElse(UNKNOWN);
        recount(labId, student, key, scoreJson);
        database.update(
                "insert into handin values (?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
                labId, student, key.submission(), time,
                identity.labDigest(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson));
    }

    /** Notes which grade counts from now on for a submission of a student, whenever it was handed in. */
    void recount(String labId, String studentId, GradeKey key, byte[] scoreJson) {
        GradeInputs identity = key.identity();
        database.update(
                """
                update handin set lab_digest = ?, grader = ?, jdk = ?, score_digest = ?
                where lab = ? and student = ? and submission = ? and score_digest <> ?""",
                identity.labDigest(), identity.graderVersion(), identity.jdk(), Sha256.hex(scoreJson),
                labId, studentId, key.submission(), Sha256.hex(scoreJson));
    }

    /** Ids of the students who have an ungraded submission for a lab. */
    public Set<String> waiting(String labId) {
        return reload().waiting(labId);
    }

    /** The versions of a lab that have scored any attempt, including attempts that no longer count. */
    List<String> labDigests(String labId) {
        return database.query("select distinct lab_digest from handin where lab = ?", row -> row.getString(1), labId);
    }

    /** The runs and revisions. */
    public Readings readings() {
        return readings;
    }

    /** The repositories and pushes on GitHub. */
    public Pushes pushes() {
        return new Pushes(database);
    }

    /** The final grades that the last update printed. */
    public ReportedGrades reportedGrades() {
        return new ReportedGrades(database);
    }

    /** The decisions and recorded settings. */
    public History history() {
        return history;
    }

    /**
     * The store in terms of people. The snapshot is cached until this object writes, so it may lack what other
     * processes have written since.
     */
    public synchronized Ledger ledger() {
        return writesOfLedger == database.writes() ? ledger : reload();
    }

    private synchronized Ledger reload() {
        long writes = database.writes();
        ledger = new Ledger(database, history, readings);
        writesOfLedger = writes;
        return ledger;
    }

    /**
     * Deletes a person's accounts, submissions, grades and history, and rewrites the database. This cannot be undone.
     *
     * @param reason stays in the history, without the student's name
     * @return what could not be removed from the database, a sentence each
     */
    public List<String> erase(Person person, String reason) {
        List<String> kept = new Erasure(database, history, readings, ledger(), person).erase(reason);
        database.compact();
        return kept;
    }

    /** The type of the network file system that the store's file is on; empty if it is local or on a server. */
    public Optional<String> networkFileSystem() {
        return database.networkFileSystem();
    }

    /** Everybody who takes the course, by id. */
    public List<Student> students() {
        return reload().students();
    }

    /** The labs that something was handed in for, by id. */
    public List<String> labs() {
        return reload().labs();
    }

    /** All that was handed in for a lab, by student and time, what has no time first, its latest behind the rest. */
    public List<Attempt> attempts(String labId) {
        return reload().attempts(labId);
    }

    /**
     * Notes what an instructor has decided about the points of a submission. It counts from now on, in place of what was
     * decided before about the same test, or about the sum; all that was decided before stays on file.
     *
     * @return its number in the history
     */
    public long correct(Correction correction) {
        Optional<Person> person = ledger().classList().withId(correction.studentId());
        // The account that has the submission keeps the correction if a merge is undone.
        Optional<String> holder = ledger().counted(correction.labId(), correction.studentId()).stream()
                .filter(one -> one.digest().equals(correction.submission()))
                .map(Submission::account)
                .filter(account -> ledger().classList().owner(account).equals(person))
                .findFirst();
        String account = holder.or(() -> person.map(Person::key)).orElse(correction.studentId());
        return history.addAll(List.of(new Entry(0, correction.time(), correction.reason(), new Decision.Correct(
                new Decision.SubmissionRef(correction.labId(), account, correction.submission(), Optional.empty()),
                correction.testId(), correction.points(), correction.computed()))));
    }

    /** All that was ever decided about points for a lab, by student, the latest last. */
    public List<Correction> corrections(String labId) {
        return reload().corrections(labId);
    }

    /** Notes which submissions for a lab look alike, in place of what was known of that. */
    public void note(String labId, Similarity similarity) {
        ClassList people = ledger().classList();
        Similarity byAccount = similarity.map(id -> Optional.of(people.withId(id).map(Person::key).orElse(id)));
        database.update(
                """
                insert into similarity values (?, ?)
                on conflict (lab) do update set result = excluded.result""",
                labId, new Gson().toJson(byAccount));
    }

    /** Which submissions for a lab look alike; empty if nobody has compared them. */
    public Optional<Similarity> similarity(String labId) {
        return database.query("select result from similarity where lab = ?", row -> row.getString(1), labId).stream()
                .findFirst()
                .map(json -> new Gson().fromJson(json, Similarity.class))
                .map(stored -> stored.map(key -> Optional.of(ledger().classList().owner(key).map(Person::id).orElse(key))));
    }

    /**
     * What is behind one attempt, for a second look at it.
     *
     * @param key what its grade depends on
     * @param scoreJson the grade
     */
    public record Filed(GradeKey key, Optional<Instant> submittedAt, byte[] scoreJson) {}

    /** The grades that count now for what a student has handed in for a lab, the latest last. */
    public List<Filed> filed(String labId, String studentId) {
        Ledger snapshot = ledger();
        return snapshot.counted(labId, studentId).stream()
                .map(one -> new Filed(one.key(), one.submittedAt(), snapshot.scoreJson(one)))
                .toList();
    }

    @Override
    public void close() {
        database.close();
    }
}
