package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.folder.CourseFolder;
import dev.assay.grader.course.folder.LabSubmissions;
import dev.assay.grader.course.folder.UpdateReport;
import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.MoodleWorksheet;
import dev.assay.grader.course.gradebook.PointsImport;
import dev.assay.grader.course.gradebook.Policy;
import dev.assay.grader.course.gradebook.Term;
import dev.assay.grader.course.handins.ClassListFile;
import dev.assay.grader.course.handins.DownloadOptions;
import dev.assay.grader.course.handins.Handins;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.score.Scorecard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A course in a temporary folder with the real readers, store and gradebook, and a grader that runs no tests. */
final class FakeCourse implements AutoCloseable {
    static final String LAB = "kv";
    static final String DUE = "2026-10-09T23:59:00+02:00";
    private static final Pattern POINTS = Pattern.compile("worth (\\d+)");
    private static final GradeInputs IDENTITY = new GradeInputs("lab", "0.1.0+abc", "25");

    final Path folder;
    final String place;
    final ClassStore store;
    int scoresBeforeInterruption = Integer.MAX_VALUE;
    final List<String> remarks = new ArrayList<>();
    Optional<ZoneId> zone = Optional.empty();
    Policy policy = policy(Policy.Attempts.BEST, DUE);

    /** The score of a submission whose sources do not state one. */
    ToIntFunction<Delivery> otherwise = delivery -> 0;

    FakeCourse(Path folder, String store) {
        this.folder = folder;
        this.place = store;
        this.store = ClassStore.open(store);
    }

    FakeCourse(Path folder) {
        this(folder, folder.resolve("class.db").toString());
    }

    /** A course in a file, or in a new schema of a PostgreSQL server. */
    static FakeCourse in(Path folder, String place) throws SQLException {
        if (place.equals("file")) {
            return new FakeCourse(folder);
        }
        String schema = "course" + System.nanoTime();
        try (Connection server = DriverManager.getConnection("jdbc:" + place);
                Statement statement = server.createStatement()) {
            statement.execute("create schema " + schema);
        }
        return new FakeCourse(folder, place + "&currentSchema=" + schema);
    }

    /** Ten percent a day, for at most five days. */
    static Policy policy(Policy.Attempts attempts, String due) {
        return new Policy(attempts, Duration.ZERO, 0, 0, 10, 5, Map.of(LAB, ZonedDateTime.parse(due)), Map.of());
    }

    Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Writes a project that scores these points. */
    void project(String path, int points) throws IOException {
        write(path + "/src/main/java/kv/Solution.java", "package kv; class Solution {} // worth " + points);
    }

    /** Commits everything in a folder. */
    void commit(String path, String time) throws IOException, InterruptedException {
        for (String command :
                List.of("init -q", "add -A", "-c user.name=A -c user.email=a@example.org commit -qm work")) {
            List<String> words =
                    new ArrayList<>(List.of("git", "-C", folder.resolve(path).toString()));
            words.addAll(List.of(command.split(" ")));
            ProcessBuilder git =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            git.environment().put("GIT_COMMITTER_DATE", time);
            assertEquals(0, git.start().waitFor(), command);
        }
    }

    RosterChanges grade(String path) throws Exception {
        return grade(LAB, path, Optional.empty());
    }

    RosterChanges grade(String lab, String path, Optional<String> worksheet) throws Exception {
        Intake intake = new Intake().forPackage("kv");
        DownloadOptions options = new DownloadOptions(
                lab,
                zone,
                intake,
                worksheet.isEmpty()
                        ? Optional.empty()
                        : Optional.of(MoodleWorksheet.read(folder.resolve(worksheet.get()))),
                Optional.empty(),
                store.history().setting(lab, "prefix"),
                100,
                store.ledger().classList());
        try (Handins handins = Handins.read(folder.resolve(path), options)) {
            remarks.addAll(handins.remarks());
            handins.repositoryPrefix().ifPresent(prefix -> store.history().record(lab, "prefix", prefix));
            RosterChanges changes = store.readings()
                    .add(
                            new Reading(
                                    Source.of(lab, Source.Role.COMMAND, path, zone),
                                    handins.facts(),
                                    receive(handins.deliveries()).stream()
                                            .map(Received::row)
                                            .toList()),
                            handins.isRoster());
            score(
                    lab,
                    store.ledger().ungraded(lab).stream().map(Received::stored).toList());
            return changes;
        }
    }

    /** Does what {@code class update} does with course.json, and returns the lines about changed grades. */
    List<String> update() throws Exception {
        CourseFile course = CourseFile.read(folder.resolve(CourseFile.NAME));
        CourseFolder files = new CourseFolder(course, store, remarks::add);
        UpdateReport report = new UpdateReport(store, List.of(LAB));
        files.recordStatements(() -> {});
        for (String lab : course.labs().keySet()) {
            LabSubmissions submissions = files.submissions(lab);
            submissions.read(new LabSubmissions.Receiver(new Intake().forPackage("kv"), this::receive));
            score(lab, submissions.needingScore());
        }
        List<String> lines = new ArrayList<>();
        if (scoresBeforeInterruption == Integer.MAX_VALUE) {
            report.printChanges(lines::add);
        }
        return lines;
    }

    private List<Received> receive(List<Delivery> deliveries) {
        return deliveries.stream()
                .map(delivery -> {
                    try {
                        SubmittedSources sources = new Intake()
                                .forPackage("kv")
                                .read(delivery.handin().path());
                        Matcher stated =
                                POINTS.matcher(sources.files().getFirst().text());
                        store.keep(sources);
                        store.keep(
                                new GradeKey(sources.digest(), IDENTITY),
                                score(
                                        stated.find()
                                                ? Integer.parseInt(stated.group(1))
                                                : otherwise.applyAsInt(delivery)),
                                new Attempt.Cost(1, 1),
                                Map.of());
                        return new Received(
                                delivery.handin(), Reading.Row.of(delivery, sources.digest()), "", Optional.empty());
                    } catch (Rejected e) {
                        return Received.failed(
                                delivery,
                                new ClassGrading.Result(
                                        delivery.handin(), ClassGrading.Status.MISSING, e.getMessage()));
                    }
                })
                .toList();
    }

    private void score(String lab, List<Received> submissions) {
        submissions.stream().limit(scoresBeforeInterruption).forEach(one -> {
            GradeKey key = new GradeKey(one.row().submission(), IDENTITY);
            store.note(lab, one.handin(), key, store.score(key).orElseThrow());
        });
    }

    /** Records a run that delivers one submission, and that submission's score. */
    static void deliver(ClassStore store, String lab, Handin handin, GradeKey key, byte[] score) {
        store.readings()
                .add(
                        new Reading(
                                Source.of(lab, Source.Role.COMMAND, "download", Optional.empty()),
                                List.of(),
                                List.of(Reading.Row.of(new Delivery(handin, "", 0, 0), key.submission()))),
                        false);
        store.note(lab, handin, key, score);
    }

    private static byte[] score(int points) {
        return ScoreJson.bytes(new Scorecard(
                new Scorecard.LabName(LAB, "Key/value server", "1", IDENTITY.labDigest()),
                new Scorecard.Grader(IDENTITY.graderVersion(), IDENTITY.jdk()),
                new Scorecard.SubmissionName(Optional.empty(), List.of()),
                Scorecard.Status.GRADED,
                points * 100,
                100_00,
                List.of(),
                List.of(),
                List.of(),
                List.of()));
    }

    void importList(String name, String text) throws Exception {
        store.readings()
                .add(
                        new Reading(
                                Source.of("", Source.Role.COMMAND, name, zone),
                                ClassListFile.students(write(name, text), remarks::add),
                                List.of()),
                        false);
    }

    void importGroups(Path file, String lab) throws Exception {
        store.readings()
                .add(
                        new Reading(
                                Source.of(lab, Source.Role.COMMAND, Place.name(folder, file), zone),
                                ClassListFile.groups(file, remarks::add),
                                List.of()),
                        false);
    }

    int importPoints(Path file) throws Exception {
        return PointsImport.read(file, Place.name(folder, file), LAB, List.of(LAB), store);
    }

    Decision.SubmissionRef latest(String student) {
        Submission one = store.ledger().counted(LAB, student).getLast();
        return new Decision.SubmissionRef(LAB, student, one.digest(), one.storedAt());
    }

    Person person(String text) {
        List<Person> found = store.ledger().classList().find(text, "");
        assertEquals(1, found.size(), text);
        return found.getFirst();
    }

    long decide(Decision decision) {
        return store.history().add(decision, "A reason.");
    }

    Term term() {
        return store.ledger().course().isPresent()
                ? Term.of(store.ledger(), List.of(LAB))
                : new Term(store.ledger(), policy, "policy.json", List.of(LAB));
    }

    /** The final grades of a lab, as "{ada=100, bo=-}". */
    String grades(String lab) {
        Map<String, String> grades = new TreeMap<>();
        term().marks(lab)
                .forEach(mark -> grades.put(
                        mark.student().id(),
                        mark.points().map(StoredScore::points).orElse("-")));
        return grades.toString();
    }

    String grades() {
        return grades(LAB);
    }

    String warnings() {
        return String.join("\n", term().warnings(term().labs()));
    }

    @Override
    public void close() {
        store.close();
    }
}
