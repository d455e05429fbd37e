package dev.assay.grader.course.serving;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.GradingQueue;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.serving.UploadDesk.Answer;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.CourseFixture;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A served course without any process. The class list has ada, bo and cy in section A, and dee in section B. The staff
 * are the instructor prof, and the marker ta for section A. The assignment {@link #LAB} is open until {@link #DUE}, and
 * {@link #UNRELEASED} is released a week later. Late work loses 10 % a day, and counts for three days. Each student has
 * one free day.
 *
 * <p>The lab has the public test P1, which passes, and the hidden test H1, which earns the points that the source states.
 */
public final class ServedFixture implements AutoCloseable {
    public static final String LAB = "kv";
    public static final String UNRELEASED = "kv-2";
    public static final Instant DUE = Instant.parse("2020-10-09T23:59:00Z");
    public static final Instant START = DUE.minus(Duration.ofDays(5));

    /** Is in the message of each failure of the hidden test, and must reach no student. */
    public static final String HIDDEN_VALUE = "planted-hidden-4711";

    private static final Pattern POINTS = Pattern.compile("points = (\\d+)");

    /** The server's messages for staff. */
    public final List<String> log = new CopyOnWriteArrayList<>();

    /** Every worker that was started. None of them grades; {@link #work} does. */
    final List<FakeWorker> workers = new CopyOnWriteArrayList<>();

    final CourseFixture folder;
    final Map<String, String> stops = new HashMap<>();
    int sandboxLevel = 2;

    /** What {@link #work} records as the duration of grading. */
    Duration gradingTime = Duration.ZERO;

    private volatile Instant now = START;
    private Gradebook book;
    private ServedCourse course;

    static final class FakeWorker implements Worker {
        volatile boolean isAlive = true;

        @Override
        public boolean isAlive() {
            return isAlive;
        }

        @Override
        public void stop() {
            isAlive = false;
        }
    }

    /** The course that the class describes. */
    public ServedFixture(Path directory) throws Exception {
        this(directory, "", "");
    }

    /** The same with the further fields of {@link #configure}. */
    public ServedFixture(Path directory, String courseFields, String labFields) throws Exception {
        folder = new CourseFixture(directory, (sources, _) -> score(sources));
        folder.manifest = manifest();
        TreeSet<String> assigned = new TreeSet<>(Set.of("kv.Solution"));
        folder.intake = folder.intake.expecting(new LabClasses(assigned, assigned, new TreeMap<>()));
        folder.assignments = List.of(LAB, UNRELEASED);
        write("class.csv", """
                id,name,email,section
                ada,Ada,ada@example.org,A
                bo,Bo,bo@example.org,A
                cy,Cy,cy@example.org,A
                dee,Dee,dee@example.org,B
                """);
        writeCourseFile(courseFields, labFields);
        restart();
    }

    private static LabManifest manifest() {
        List<LabManifest.Test> tests = List.of(
                test("P1", LabManifest.Visibility.PUBLIC, 0), test("H1", LabManifest.Visibility.HIDDEN, 100_00));
        return new LabManifest(
                LAB,
                "Key/value",
                "1",
                "contract",
                "kv",
                "kv.Solution",
                "contract.Solution",
                0,
                1,
                List.of(new LabManifest.Part("A", "Basics", 100_00)),
                tests,
                List.of(),
                Guidance.NONE);
    }

    private static LabManifest.Test test(String id, LabManifest.Visibility visibility, int points) {
        return new LabManifest.Test(
                id, "A", "Test " + id, visibility, points, 1, "", LabManifest.Feedback.HINT, List.of(), "T#" + id);
    }

    private String score(SubmittedSources sources) {
        String text = sources.files().getFirst().text();
        // A file without code compiles, and fails every test.
        Matcher stated = POINTS.matcher(text.isBlank() ? "points = 0" : text);
        if (!stated.find()) {
            return CourseFixture.UNGRADABLE;
        }
        int points = 100 * Integer.parseInt(stated.group(1));
        Scorecard empty = ScoreJson.read(FakeCourse.score(0));
        Scorecard card = new Scorecard(
                empty.lab(),
                empty.grader(),
                empty.submission(),
                Scorecard.Status.GRADED,
                points,
                100_00,
                List.of(new Scorecard.PartScore("A", "Basics", points, 100_00)),
                List.of(result("P1", false, 0, 0), result("H1", true, points, 100_00)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return new String(ScoreJson.bytes(card), StandardCharsets.UTF_8);
    }

    private static TestScore result(String id, boolean isHidden, int points, int max) {
        Optional<String> failure = points < max ? Optional.of("expected " + HIDDEN_VALUE) : Optional.empty();
        return new TestScore(
                id,
                "A",
                "Test " + id,
                isHidden,
                points < max ? Scorecard.TestStatus.FAILED : Scorecard.TestStatus.PASSED,
                points,
                max,
                1,
                OptionalInt.empty(),
                failure.map(_ -> "ASSERTION"),
                failure,
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /** A zip whose source earns these points, from 0 to 100. */
    public static byte[] zip(int points) {
        return zip("int points = %d;".formatted(points));
    }

    /** A zip whose class has this body. It cannot be graded unless the body has {@code points = N}. */
    public static byte[] zip(String body) {
        return project(body).zipped();
    }

    /** The files of such a zip. */
    public static Bundle project(String body) {
        return new Bundle()
                .add("src/main/java/kv/Solution.java", "package kv;\nclass Solution { %s }\n".formatted(body));
    }

    /** Writes a file in the course folder. */
    public void write(String path, String text) throws IOException {
        folder.write(path, text);
    }

    /**
     * Edits the course file, records it, and replaces the view. The fields use single quotes. Those of the course end with
     * a comma, and may replace 'server'. Those of {@link #LAB} start with a comma.
     */
    public void configure(String courseFields, String labFields) throws Exception {
        writeCourseFile(courseFields, labFields);
        recordCourse();
        course.step();
    }

    /** The store dates its records by the machine's clock, so triggers replace that with this course's. */
    private void recordCourse() throws Exception {
        Map<String, String> times = Map.of("run", "started_at", "revision", "recorded_at");
        times.forEach((table, column) -> execute(
                "create trigger %1$s_clock after insert on %1$s begin update %1$s set %2$s = %3$d where id = new.id; end"
                        .formatted(table, column, now.toEpochMilli())));
        new CourseFolder(folder.file(), book, _ -> {}).recordStatements(() -> {});
        times.keySet().forEach(table -> execute("drop trigger %s_clock".formatted(table)));
    }

    void writeCourseFile(String courseFields, String labFields) throws IOException {
        String server = courseFields.contains("'server'") ? "" : """
                'server': {'staff': [{'id': 'prof', 'role': 'instructor'},
                    {'id': 'ta', 'role': 'marker', 'sections': ['A']}]},""";
        folder.configure("""
                %s %s 'title': 'Systems', 'classList': 'class.csv',
                'late': {'percentPerDay': 10, 'mostDays': 3, 'freeDays': 1},
                'labs': {'kv': {'due': '2020-10-09 23:59' %s},
                    'kv-2': {'lab': 'kv', 'release': '2020-10-16 23:59', 'due': '2020-10-30 23:59'}}""".formatted(server, courseFields, labFields));
    }

    /** Starts another server on the same database, which knows nothing of the earlier one. */
    public void restart() throws Exception {
        if (course != null) {
            close();
        }
        book = folder.open();
        recordCourse();
        course = new ServedCourse(new ServedCourse.Setup(
                book,
                folder.place,
                folder.folder.resolve(CourseFile.NAME),
                folder.grader,
                sandboxLevel,
                this::load,
                _ -> {
                    workers.add(new FakeWorker());
                    return workers.getLast();
                },
                () -> now,
                log::add));
    }

    private LoadedLabs load(CourseFile file) {
        List<Assignment> assignments = file.labs().keySet().stream()
                .map(name -> new Assignment(name, new Lab(folder.manifest, folder.folder)))
                .toList();
        return new LoadedLabs(program(), assignments, Map.copyOf(stops));
    }

    /** An installation without labs. */
    public Installation program() {
        return new Installation(folder.folder, Optional.empty(), List.of());
    }

    public ServedCourse course() {
        return course;
    }

    /** The student or the member of staff with this id. */
    public Member member(String id) {
        return course.view().members().all().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    public Instant now() {
        return now;
    }

    /** Sets the clock. The server was not down meanwhile, and the view stays until the next step. */
    public void setTime(Instant time) {
        now = time;
        execute("update heartbeat set beat_at = " + time.toEpochMilli());
    }

    /** Moves the clock, and leaves it to the server's beats whether that time is an outage. */
    public void tick(Duration time) {
        now = now.plus(time);
    }

    public void advance(Duration time) {
        setTime(now.plus(time));
    }

    /** Uploads for {@link #LAB}, and confirms any lateness. Nothing is graded until {@link #settle}. */
    public UploadState upload(String memberId, byte[] zip) {
        Answer answer = course.uploads().accept(member(memberId), LAB, zip, Optional.empty(), true);
        return assertInstanceOf(Answer.Stored.class, answer, answer::toString).upload();
    }

    /** Lets the time pass after which a quick result is shown, grades every upload, and replaces the view. */
    public void settle() {
        advance(Duration.ofSeconds(3));
        gradeAll();
    }

    /** The same in no time. */
    void gradeAll() {
        course.step();
        while (!jobs().isEmpty()) {
            jobs().forEach(this::work);
            course.step();
        }
    }

    private ClassGrading grading() {
        return new ClassGrading(
                new Assignment(LAB, new Lab(folder.manifest, folder.folder)), folder.grader, book.store());
    }

    /** What waits for a worker. */
    Set<GradingQueue.Job> jobs() {
        return new GradingQueue(book.store(), List.of(grading().kind())).open();
    }

    /** Grades in the background, until the caller ends it. */
    public GradingQueue.Work startWorker() {
        return new GradingQueue(book.store(), List.of(grading().kind())).work(1, job -> {
            tick(Duration.ofSeconds(1));
            grading().gradeJob(job);
        });
    }

    /** Does what a worker does with a job. */
    void work(GradingQueue.Job job) {
        grading().gradeJob(job);
        execute("update grade set millis = %d where submission = '%s'"
                .formatted(gradingTime.toMillis(), job.submission()));
        drop(job);
    }

    /** Takes a job from the queue, as a worker does that has finished it or given up. */
    void drop(GradingQueue.Job job) {
        execute("delete from scheduled_tasks where task_instance = '%s'".formatted(job.submission()));
    }

    private void execute(String sql) {
        try {
            folder.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        course.close();
        book.close();
    }
}
