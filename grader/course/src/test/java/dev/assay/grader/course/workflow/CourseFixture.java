package dev.assay.grader.course.workflow;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.GraderResources;
import dev.assay.grader.core.RunReport;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.MarkTable;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A course folder for the real readers, grade database and {@link ClassUpdate}. A scoring function takes the place of
 * the lab's tests. A test may change the settings in the fields between updates.
 */
public final class CourseFixture {
    /** The deadline that {@link #configure(String, String)} sets. */
    static final Instant DUE = Instant.parse("2020-10-09T23:59:00Z");

    public static final String UNGRADABLE = scoreJson(0).replace("\"graded\"", "\"ungradable\"");

    /** Gives the score.json of a submission. */
    public interface Scoring {
        String score(SubmittedSources sources, int labVersion) throws IOException;
    }

    public final Path folder;

    /** The messages and results of the last update. */
    final List<String> output = new ArrayList<>();

    /** Everything that the scoring function has received. */
    final List<SubmittedSources> graded = new ArrayList<>();

    /** The grade database's file or URL. */
    public String place;

    /** Receives each line of the output at once. */
    public Consumer<String> say = _ -> {};

    public LabManifest manifest = manifest("Key/value", "kv", "Solution");
    public Intake intake = new Intake().forLab(manifest);
    public int labVersion = 1;
    public List<String> assignments = List.of("kv");
    boolean regrades = true;
    boolean isDryRun;

    public final Grader grader = mock(Grader.class, withSettings().stubOnly());

    public CourseFixture(Path folder, Scoring scoring) {
        this.folder = folder;
        place = folder.resolve("class.db").toString();
        GraderResources resources = mock(GraderResources.class, withSettings().stubOnly());
        when(grader.resources()).thenReturn(resources);
        when(grader.intake(any())).thenAnswer(_ -> intake);
        when(grader.identity(any()))
                .thenAnswer(_ ->
                        new GradeInputs("lab" + labVersion, "0.1.0+abc", "25", Optional.empty(), Optional.empty()));
        when(grader.grade(any(Lab.class), any(SubmittedSources.class), any())).thenAnswer(call -> {
            SubmittedSources sources = call.getArgument(1);
            graded.add(sources);
            return verdict(scoring.score(sources, labVersion));
        });
        try {
            // Only an upload without readable sources is graded by its path.
            when(grader.grade(any(Lab.class), any(String.class), any())).thenAnswer(_ -> verdict(UNGRADABLE));
        } catch (Rejected impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** A lab with the id "kv", and without parts or tests. */
    static LabManifest manifest(String title, String studentPackage, String entryClass) {
        String entry = studentPackage + "." + entryClass;
        return new LabManifest(
                "kv",
                title,
                "1",
                "contract",
                studentPackage,
                entry,
                "contract.Solution",
                0,
                1,
                List.of(),
                List.of(),
                List.of(),
                Guidance.NONE);
    }

    /** A score.json without tests. */
    static String scoreJson(int points) {
        return new String(FakeCourse.score(points), StandardCharsets.UTF_8);
    }

    private static Grader.Graded verdict(String scoreJson) {
        return new Grader.Graded.Verdict(
                ScoreJson.read(scoreJson.getBytes(StandardCharsets.UTF_8)),
                List.of(),
                new TreeMap<>(),
                new RunReport("kv", Optional.empty(), null, null, List.of(), 0, List.of(), Optional.empty()));
    }

    /** Writes the course file. The fields use single quotes. */
    public void configure(String fields) throws IOException {
        String json = "{'schema': 'assay/course/v1', 'timeZone': 'UTC', " + fields + "}";
        write(CourseFile.NAME, json.replace('\'', '"'));
    }

    /**
     * Writes a course file in which work loses 10 % a day, and counts for two days after {@link #DUE}. Fields of the
     * course end with a comma, and those of the lab start with one.
     */
    void configure(String courseFields, String labFields) throws IOException {
        configure("""
                %s 'late': {'percentPerDay': 10, 'mostDays': 2},
                 'labs': {'kv': {'due': '2020-10-09 23:59' %s}}""".formatted(courseFields, labFields));
    }

    public CourseFile file() throws UnusableDataException {
        return CourseJson.read(folder.resolve(CourseFile.NAME));
    }

    public void write(String path, String text) throws IOException {
        write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a file with an exact modification time, for the reason that {@link FakeCourse#write} gives. */
    void write(String path, byte[] bytes) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.write(file, bytes), FileTime.from(Instant.now()));
    }

    public ClassUpdate.Outcome update() throws IOException, InterruptedException, UnusableDataException {
        return update(List.of(), List.of());
    }

    /** Updates, and accepts the problems with these ids. */
    ClassUpdate.Outcome updateAndAccept(String... ids) throws Exception {
        return update(List.of(ids), List.of());
    }

    /** Updates, and asks for a copy of these students' attempts to repair. */
    ClassUpdate.Outcome updateAndCopy(String... students) throws Exception {
        return update(
                List.of(),
                Stream.of(students)
                        .map(one -> new ClassUpdate.RepairRequest("kv", one))
                        .toList());
    }

    private ClassUpdate.Outcome update(List<String> accepted, List<ClassUpdate.RepairRequest> repairs)
            throws IOException, InterruptedException, UnusableDataException {
        output.clear();
        List<Assignment> labs = assignments.stream()
                .map(name -> new Assignment(name, new Lab(manifest, folder)))
                .toList();
        var request = new ClassUpdate.Request(
                file(), labs, null, Map.of(), true, regrades, isDryRun, 1, accepted, "Checked.", repairs);
        var program = new Installation(folder, Optional.empty(), List.of());
        ClassUpdate.Grading here = (lab, work) -> lab.grade(work, 1, (_, _) -> {});
        Consumer<String> print = say.andThen(output::add);
        return new ClassUpdate(request, program, grader, here, print, print, false)
                .run(place, where -> new Gradebook(Conversion.open(where, true, _ -> {})));
    }

    public Gradebook open() {
        return new Gradebook(Conversion.open(place, true, _ -> {}));
    }

    Term term() {
        try (Gradebook book = open()) {
            return Term.of(book.ledger(), List.of("kv"));
        }
    }

    public void decide(Decision decision) {
        try (Gradebook book = open()) {
            book.history().add(decision, "A reason.");
        }
    }

    /** Accepts the falls that a regrade or an edit of the course's rules has caused. */
    void acceptFalls() {
        term().problems().stream().filter(Acceptances::isFall).forEach(fall -> decide(fall.acceptance()));
    }

    /** The exported grades by student, with "withheld" or "-" for those without points. */
    public Map<String, String> exportedByStudent() {
        Map<String, String> grades = new TreeMap<>();
        for (Mark mark : term().releasedMarks("kv")) {
            String absent = mark.basis().isWithheld() ? "withheld" : "-";
            grades.put(
                    mark.student().id(), mark.points().map(StoredScore::points).orElse(absent));
        }
        return grades;
    }

    /** The exported grades in the order of the students' ids, with "-" for one that is withheld. */
    String exported() {
        return term().releasedMarks("kv").stream()
                .map(mark -> mark.points().map(StoredScore::points).orElse("-"))
                .collect(Collectors.joining(" "));
    }

    /** The grades that are not withheld, as CSV. */
    String exportedCsv() {
        return MarkTable.CSV.of(
                term().releasedMarks("kv"), new MarkTable.Terms(Instant.EPOCH, BigDecimal.TEN, Set.of()));
    }

    /** The grade database's JDBC URL, for connections that do not wait for the disk. */
    String url() {
        return place.startsWith("postgres")
                ? "jdbc:" + place + "&options=-c%20synchronous_commit=off"
                : "jdbc:sqlite:" + place + "?synchronous=off";
    }

    public void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
