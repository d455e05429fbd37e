package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.ClassListFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.CommandLineRows;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.Imports;
import dev.assay.grader.course.update.UpdateReport;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A course in a temporary folder with the real readers, store and gradebook, and a grader that runs no tests. */
public final class FakeCourse implements AutoCloseable {
    public static final String LAB = "kv";
    public static final String DUE = "2026-10-09T23:59:00+02:00";
    private static final Pattern POINTS = Pattern.compile("worth (\\d+)");
    private static final GradeInputs IDENTITY =
            new GradeInputs("lab", "0.1.0+abc", "25", Optional.empty(), Optional.empty());

    public final Path folder;
    public final String place;
    public final ClassStore store;
    public final Gradebook book;
    int scoresBeforeInterruption = Integer.MAX_VALUE;
    public final List<String> remarks = new ArrayList<>();
    Optional<ZoneId> zone = Optional.empty();
    Policy policy = policy(Policy.Attempts.BEST, DUE);

    /** Gives the time at which a term is calculated; empty for the real one. */
    public Optional<Supplier<Instant>> clock = Optional.empty();

    /** The score of a submission whose sources do not state one. */
    ToIntFunction<Upload> otherwise = delivery -> 0;

    FakeCourse(Path folder, String store) {
        this.folder = folder;
        this.place = store;
        this.store = Conversion.open(store, true, _ -> {});
        this.book = new Gradebook(this.store);
    }

    public FakeCourse(Path folder) {
        this(folder, folder.resolve("class.db").toString());
    }

    /** A course in a file, or in a new schema of a PostgreSQL server. */
    public static FakeCourse in(Path folder, String place) throws SQLException {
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
    public static Policy policy(Policy.Attempts attempts, String due) {
        return new Policy(
                attempts,
                0,
                new LateRule(Duration.ZERO, 0, 10, 100, 5, false),
                Map.of(),
                Set.of(),
                Map.of(),
                Map.of(LAB, ZonedDateTime.parse(due)),
                Map.of(),
                Set.of());
    }

    /**
     * Writes a file with an exact modification time. The file system's clock lags by some milliseconds, so a file saved
     * right after an update could otherwise look like a copy from before it.
     */
    public Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(Instant.now()));
    }

    /** Writes a project that scores these points. */
    public void project(String path, int points) throws IOException {
        write(path + "/src/main/java/kv/Solution.java", "package kv; class Solution {} // worth " + points);
    }

    /** Commits everything in a folder. */
    public void commit(String path, String time) throws IOException, InterruptedException {
        for (String command :
                List.of("init -q", "add -A", "-c user.name=A -c user.email=a@example.org commit -qm work")) {
            List<String> words =
                    new ArrayList<>(List.of("git", "-C", folder.resolve(path).toString()));
            words.addAll(List.of(command.split(" ")));
            ProcessBuilder git = new ProcessBuilder(words);
            git.environment().put("GIT_COMMITTER_DATE", time);
            Commands.run(git);
        }
    }

    /** Stores and scores uploads without a course file, and returns the number of their run. */
    public long grade(String path) throws Exception {
        return grade(LAB, path, Optional.empty());
    }

    public long grade(String lab, String path, Optional<String> worksheet) throws Exception {
        Optional<MoodleWorksheet> sheet = worksheet.isEmpty()
                ? Optional.empty()
                : Optional.of(MoodleWorksheet.read(folder.resolve(worksheet.get())));
        try (UploadFinder finder = imports(lab).find(folder.resolve(path), zone, sheet, Optional.empty(), 100)) {
            remarks.addAll(finder.remarks());
            long run = CommandLineRows.store(imports(lab), finder, path, zone);
            score(lab, imports(lab).needingScore());
            return run;
        }
    }

    private Imports imports(String lab) {
        return new Imports(book, lab, new Intake().forPackage("kv"), this::receive);
    }

    /** Does what {@code class update --verbose} does with course.json, and returns the lines about changed grades. */
    public List<String> update() throws Exception {
        return update(true);
    }

    /** The same with or without {@code --verbose}. */
    public List<String> update(boolean isVerbose) throws Exception {
        CourseFile course = CourseJson.read(folder.resolve(CourseFile.NAME));
        CourseFolder files = new CourseFolder(course, book, remarks::add);
        UpdateReport report = new UpdateReport(book, List.of(LAB));
        files.recordStatements(() -> {});
        for (String lab : course.labs().keySet()) {
            files.submissions(lab).read(imports(lab));
            score(lab, imports(lab).needingScore());
        }
        List<String> lines = new ArrayList<>();
        if (scoresBeforeInterruption == Integer.MAX_VALUE) {
            report.printChanges(isVerbose, _ -> true, lines::add);
        }
        return lines;
    }

    private List<Result> receive(List<Upload> deliveries) {
        return deliveries.stream()
                .map(delivery -> {
                    try {
                        SubmittedSources sources = new Intake().forPackage("kv").read(delivery.path());
                        Matcher stated =
                                POINTS.matcher(sources.files().getFirst().text());
                        store.keep(sources);
                        store.keep(
                                new GradeKey(sources.digest(), IDENTITY),
                                score(
                                        stated.find()
                                                ? Integer.parseInt(stated.group(1))
                                                : otherwise.applyAsInt(delivery)),
                                new StoredGrade.Cost(1, 1),
                                Map.of());
                        return new Result(delivery.student(), delivery.stored(sources.digest()), Status.RECEIVED, "");
                    } catch (Rejected e) {
                        return Result.unreceived(delivery, Status.MISSING, e.getMessage());
                    }
                })
                .toList();
    }

    private void score(String lab, List<Result> submissions) {
        submissions.stream()
                .filter(one -> one.submission().isReceived())
                .limit(scoresBeforeInterruption)
                .forEach(one -> {
                    GradeKey key = new GradeKey(one.submission().digest(), IDENTITY);
                    store.note(lab, one.submission(), key, store.score(key).orElseThrow());
                });
    }

    /** Records a run that delivers one submission, and that submission's score. */
    public static void deliver(ClassStore store, String lab, Submission submission, GradeKey key, byte[] score) {
        Imports.add(
                new Gradebook(store),
                new Reading(
                        Source.of(lab, Source.Role.COMMAND, "download", Optional.empty()),
                        List.of(),
                        List.of(submission)));
        store.note(lab, submission, key, score);
    }

    public static byte[] score(int points) {
        return ScoreJson.bytes(new Scorecard(
                new Scorecard.LabName(
                        LAB,
                        "Key/value server",
                        "1",
                        IDENTITY.labDigest(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                new Scorecard.Grader(IDENTITY.graderVersion(), IDENTITY.jdk()),
                new Scorecard.SubmissionName(Optional.empty(), List.of()),
                Scorecard.Status.GRADED,
                points * 100,
                100_00,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of()));
    }

    public void importList(String name, String text) throws Exception {
        Imports.add(
                book,
                ClassListFile.read(
                        write(name, text),
                        Source.of("", Source.Role.COMMAND, name, zone),
                        book.listedAccounts(),
                        remarks::add));
    }

    public void importGroups(Path file, String lab) throws Exception {
        Imports.add(
                book,
                ClassListFile.read(
                        file,
                        Source.of(lab, Source.Role.COMMAND, Place.name(folder, file), zone),
                        book.listedAccounts(),
                        remarks::add));
    }

    /** Stores points as releases up to 0.12.0 did without a rubric, from row 2 of a file. Returns the action's number. */
    public long award(String file, String recipient, String item, int hundredths, String reason) {
        List<RubricItem> items =
                new ArrayList<>(RubricItem.declared(List.of(), book.history().setting(LAB, Setting.RUBRIC_ITEMS)));
        items.add(new RubricItem(item, RubricItem.Kind.AS_WRITTEN, -RubricItem.LIMIT, RubricItem.LIMIT, true));
        book.history().record(LAB, Setting.RUBRIC_ITEMS, RubricItem.toJson(items));
        boolean isGroup = book.ledger().groups(LAB).containsKey(recipient);
        String key = isGroup ? recipient : person(recipient).key();
        return store.history().add(new Decision.Award(LAB, key, isGroup, item, hundredths, new Place(file, 2)), reason);
    }

    public Decision.SubmissionRef latest(String student) {
        Attempt one = book.ledger().counted(LAB, student).getLast();
        return new Decision.SubmissionRef(LAB, student, one.digest(), one.storedAt());
    }

    public Person person(String text) {
        List<Person> found = book.ledger().classList().find(text, "");
        assertEquals(1, found.size(), text);
        return found.getFirst();
    }

    public long decide(Decision decision) {
        return store.history().add(decision, "A reason.");
    }

    /** Accepts all open problems of a type. */
    void accept(ProblemReason type) {
        term().problems().stream().filter(one -> one.type() == type).forEach(one -> decide(one.acceptance()));
    }

    /** Accepts the falls that an edit of the course's rules has caused. */
    public void acceptFalls() {
        accept(DoubtReason.LOWERED_GRADE);
    }

    public Term term() {
        return book.ledger().course().isPresent()
                ? Term.of(clock.map(time -> book.ledgerAt(time.get())).orElseGet(book::ledger), List.of(LAB))
                : new Term(book.ledger(), policy, List.of(LAB));
    }

    /** The final grades of a lab, as "{ada=100, bo=-}". */
    public String grades(String lab) {
        Map<String, String> grades = new TreeMap<>();
        term().marks(lab)
                .forEach(mark -> grades.put(
                        mark.student().id(),
                        mark.points().map(StoredScore::points).orElse("-")));
        return grades.toString();
    }

    public String grades() {
        return grades(LAB);
    }

    public String warnings() {
        return String.join("\n", term().warnings(term().labs()));
    }

    @Override
    public void close() {
        store.close();
    }
}
