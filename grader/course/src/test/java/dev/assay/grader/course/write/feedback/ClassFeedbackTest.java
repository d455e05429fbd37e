package dev.assay.grader.course.write.feedback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Feedback;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import dev.assay.grader.reports.ScoreJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Feedback for a class")
class ClassFeedbackTest {
    private static final String LAB = "raft";
    private static final GradeInputs IDENTITY = new GradeInputs("a".repeat(64), "0.1.0+abc", "25 (A | B)", Optional.empty(), Optional.empty());
    private static final String SECRET = "S0 voted for S1 and for S2 in term 3.";
    private static final LabManifest MANIFEST = new LabManifest(
            LAB, "Raft", "1", "dev.assay.labs.raft", "raft", "raft.Solution", "dev.assay.labs.raft.RaftSolution", 0,
            1, List.of(new LabManifest.Part("A", "One server", 100)),
            List.of(test("P1", Visibility.PUBLIC, Feedback.HINT), test("A1", Visibility.HIDDEN, Feedback.SCORE)),
            List.of(), Guidance.NONE);

    @TempDir
    private Path folder;

    private ClassStore store;
    private String publicMessage = "No vote.";
    private boolean hasHints = true;

    private static LabManifest.Test test(String id, Visibility visibility, Feedback feedback) {
        return new LabManifest.Test(
                id, "A", "Title of " + id, visibility, visibility == Visibility.PUBLIC ? 0 : 100, 1, "Hint of " + id,
                feedback, List.of(), "dev.assay.labs.raft.Tests#" + id);
    }

    @BeforeEach
    void open() {
        store = ClassStore.open(folder.resolve("class.db").toString());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private TestScore score(String id, TestStatus status, int max) {
        boolean hasFailed = status == TestStatus.FAILED;
        return new TestScore(
                id, "A", "Title of " + id, id.startsWith("A"), status, hasFailed ? 0 : max, max, 1,
                OptionalInt.empty(), hasFailed ? Optional.of("M2") : Optional.empty(),
                hasFailed ? Optional.of(id.startsWith("A") ? SECRET : publicMessage) : Optional.empty(),
                Optional.empty(), OptionalInt.empty(),
                hasFailed && hasHints ? Optional.of("Hint of " + id) : Optional.empty(),
                hasFailed ? Optional.of("traces/%s.json".formatted(id)) : Optional.empty(), List.of());
    }

    /** Files a submission whose hidden test has passed or failed. */
    private String handIn(Student student, TestStatus open, TestStatus hidden) {
        SubmittedSources submission = SubmittedSources.of(
                List.of(SourceFile.of("raft/Solution.java", "package raft; // " + student.id())), List.of());
        List<TestScore> tests = List.of(score("P1", open, 0), score("A1", hidden, 100_00));
        int points = hidden == TestStatus.PASSED ? 100_00 : 0;
        byte[] json = ScoreJson.bytes(new Scorecard(
                new Scorecard.LabName(LAB, "Raft", "1", IDENTITY.labDigest(), Optional.empty(), Optional.empty(), Optional.empty()),
                new Scorecard.Grader(IDENTITY.graderVersion(), IDENTITY.jdk()),
                new Scorecard.SubmissionName(Optional.of(submission.digest()), List.of()), Scorecard.Status.GRADED,
                points, 100_00, List.of(new Scorecard.PartScore("A", "One server", points, 100_00)), tests, List.of(),
                List.of(), List.of(), List.of(), List.of()));
        GradeKey key = new GradeKey(submission.digest(), IDENTITY);
        Fixtures.enroll(store, student);
        store.keep(submission);
        store.keep(key, json, new StoredGrade.Cost(1, 1), Map.of());
        store.note(LAB, Fixtures.submission(student, key.submission(), Optional.empty()), key, json);
        return submission.digest();
    }

    private ClassFeedback feedback(Optional<Path> submissions) throws IOException, UnusableDataException {
        List<Mark> marks = Fixtures.marks(
                Policy.LENIENT,
                Fixtures.ledger(store).students(),
                Map.of(LAB, Fixtures.ledger(store).attempts(LAB)));
        return ClassFeedback.of(
                store,
                MANIFEST,
                marks,
                submissions.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new UploadPackages(submissions.get(), Fixtures.ledger(store))),
                Audience.STUDENT);
    }

    private static String text(SortedMap<String, Bundle.Item> files, String path) {
        assertTrue(files.containsKey(path), () -> path + " is not among " + files.keySet());
        return new String(files.get(path).bytes(), StandardCharsets.UTF_8);
    }

    private static SortedMap<String, byte[]> unzipped(byte[] bytes) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        }
        return files;
    }

    @Test
    @DisplayName("says what to do first and how to repeat it, and nothing that a hidden test keeps to itself")
    void students() throws Exception {
        handIn(Student.of("ann"), TestStatus.FAILED, TestStatus.FAILED);
        handIn(Student.of("a/../nn"), TestStatus.PASSED, TestStatus.FAILED);
        Fixtures.enroll(store, Student.of("zoe"));
        ClassFeedback feedback = feedback(Optional.empty());
        SortedMap<String, Bundle.Item> files = feedback.files().items();
        assertEquals(
                List.of(
                        "feedback.csv", "students/a_.._nn/feedback.txt", "students/a_.._nn/report.html",
                        "students/ann/feedback.txt", "students/ann/report.html"),
                List.copyOf(files.keySet()));
        assertEquals(List.of(Student.of("zoe")), feedback.silent());
        assertEquals("""
                Raft: 0 / 100
                0 of 2 tests passed.

                Start with P1: Title of P1
                    No vote.
                    Hint: Hint of P1

                To reproduce the failure of P1, run this in your project folder:
                    ./assay check

                Other tests that did not pass:

                A1: Title of A1 (0 / 100)
                    This hidden test failed. Its title and hint describe what it checks.

                Open report.html in a browser for the full report.
                """, text(files, "students/ann/feedback.txt"));
        assertTrue(text(files, "students/a_.._nn/feedback.txt").contains("write a test for this situation"));
        files.forEach((path, file) -> {
            String all = new String(file.bytes(), StandardCharsets.UTF_8);
            assertFalse(all.contains(SECRET) || all.contains("Hint of A1") || all.contains("traces/"), path);
        });
        assertEquals(text(files, "feedback.csv"), text(feedback(Optional.empty()).files().items(), "feedback.csv"));
    }

    @Test
    @DisplayName("shows what an instructor has corrected, in the text and on the page")
    void corrections() throws Exception {
        handIn(Student.of("ann"), TestStatus.PASSED, TestStatus.FAILED);
        new Gradebook(store)
                .correct(
                        LAB,
                        Fixtures.ledger(store).attempts(LAB).getLast(),
                        Optional.of("A1"),
                        Optional.of(40_00),
                        Optional.empty(),
                        "Shown in the <oral> exam.");
        SortedMap<String, Bundle.Item> files = feedback(Optional.empty()).files().items();
        String sentence = "A1 corrected from 0 to 40 points: Shown in the ";
        assertTrue(text(files, "students/ann/feedback.txt").contains(sentence + "<oral> exam."));
        assertTrue(text(files, "students/ann/report.html").contains(sentence + "&lt;oral&gt; exam."));
        assertTrue(text(files, "students/ann/report.html").contains("<strong class=\"total\">40</strong>"));
        assertFalse(text(files, "students/ann/feedback.txt").contains("(action "));
        assertTrue(text(files, "students/ann/feedback.txt").contains("A1 (40 / 100), corrected by course staff"));
        assertTrue(text(files, "students/ann/report.html").contains(">corrected</span><span class=\"points\">40 / 100<"));
        assertFalse(text(files, "students/ann/report.html").contains(">0 / 100<"));
    }

    @Test
    @DisplayName("does not urge a student with full points to fix a test without any")
    void fullPoints() throws Exception {
        handIn(Student.of("ann"), TestStatus.FAILED, TestStatus.PASSED);
        for (String file : List.of("feedback.txt", "report.html")) {
            String text = text(feedback(Optional.empty()).files().items(), "students/ann/" + file);
            assertTrue(text.contains("the failed tests carry no points") && !text.contains("Start with"), text);
        }
    }

    @Test
    @DisplayName("has the assignment's title and scale, a table only after a change, and a warning before the deadline")
    void oneScale(@TempDir Path other) throws Exception {
        try (FakeCourse course = new FakeCourse(other)) {
            course.project("half", 50);
            course.write("roster.csv", "student,path,submitted_at\nada,half,2020-10-09 11:00\nbo,half,2020-10-10 11:00\n");
            course.write("course.json", """
                    {"schema": "assay/course/v1", "timeZone": "UTC", "late": {"percentPerDay": 10}, "labs": {"a": {
                      "lab": "kv", "title": "Week 1", "maxPoints": 20, "due": "2020-10-09 12:00", "submissions": "roster.csv"}}}
                    """);
            course.update();
            course.book.correct("a", course.book.ledger().attempts("a").getLast(), Optional.empty(), Optional.of(75_00), Optional.empty(), "Oral.");
            List<Mark> marks = course.term().releasedMarks("a");
            var files = ClassFeedback.of(course.book.store(), MANIFEST, marks, Optional.empty(), Audience.STUDENT).files().items();

            String plain = text(files, "students/ada/feedback.txt");
            assertTrue(plain.startsWith("Week 1: 10 / 20\n") && !plain.contains("inal grade"), plain);
            assertEquals("", marks.getFirst().remark());
            String changed = text(files, "students/bo/feedback.txt");
            assertTrue(changed.contains("""
                          10  Tests, out of 20
                          +5  Corrected from 10 to 15 points: Oral.
                        -1.5  Late penalty: 10 %
                        13.5  Final grade
                    """), changed);
            assertFalse(text(files, "students/bo/report.html").contains("/ 100"));
        }
    }

    /** By infer_comment_context_from_filename in Canvas' source: the first two numbers between underscores. */
    @Test
    @DisplayName("comes as Canvas takes it: under the names of its download, and of the kind that was handed in")
    void canvas() throws Exception {
        handIn(new Student("12", "leeann", ""), TestStatus.PASSED, TestStatus.FAILED);
        handIn(new Student("13", "bergbo", ""), TestStatus.PASSED, TestStatus.PASSED);
        handIn(new Student("14", "elsewhere", ""), TestStatus.PASSED, TestStatus.PASSED);
        Path download = folder.resolve("submissions.zip");
        new Bundle().add("leeann_LATE_12_901_my_raft-1.zip", "").add("bergbo_13_902_Solution.java", "")
                .add("bergbo_13_text.html", "").writeZip(download, "");
        ClassFeedback feedback = feedback(Optional.of(download));
        assertEquals(2, feedback.canvas());
        assertEquals(0, feedback.moodle());
        assertEquals(List.of("14"), feedback.unreturned().stream().map(Student::id).toList());
        SortedMap<String, byte[]> files = unzipped(feedback.files().items().get(ClassFeedback.CANVAS).bytes());
        assertEquals(
                List.of("bergbo_13_902_Solution.java", "leeann_LATE_12_901_my_raft-1.zip"), List.copyOf(files.keySet()));
        for (String name : files.keySet()) {
            List<String> numbers = Stream.of(name.split("_")).filter(part -> part.matches("\\d+")).limit(2).toList();
            assertEquals(name.startsWith("leeann") ? List.of("12", "901") : List.of("13", "902"), numbers);
        }
        assertEquals(
                List.of("feedback.txt", "report.html"),
                List.copyOf(unzipped(files.get("leeann_LATE_12_901_my_raft-1.zip")).keySet()));
        String summary = new String(files.get("bergbo_13_902_Solution.java"), StandardCharsets.UTF_8);
        assertTrue(summary.startsWith("// Raft: 100"), summary);
        assertFalse(summary.contains("report.html"), summary);
    }

    /** By is_valid_filename_for_import in Moodle's importziplib.php: name, number, type and name of a plugin. */
    @Test
    @DisplayName("comes as Moodle takes it, whether its download had folders or not, and whoever a roster says it is")
    void moodle() throws Exception {
        handIn(new Student("ann", "Ann Lee", ""), TestStatus.PASSED, TestStatus.FAILED);
        handIn(new Student("bo", "Bo Berg", ""), TestStatus.PASSED, TestStatus.PASSED);
        Path roster = Files.writeString(folder.resolve("roster.csv"), """
                student,path
                ann,in/Ann Lee_4711_assignsubmission_file_/raft.zip
                bo,in/Bo Berg_4712_assignsubmission_file_raft_2.zip
                """);
        ClassFeedback feedback = feedback(Optional.of(roster));
        assertEquals(2, feedback.moodle());
        SortedMap<String, byte[]> files = unzipped(feedback.files().items().get(ClassFeedback.MOODLE).bytes());
        assertEquals(4, files.size());
        for (String path : files.keySet()) {
            String[] parts = path.substring(0, path.indexOf('/')).split("_", 5);
            assertEquals(path.startsWith("Ann") ? "4711" : "4712", parts[1]);
            assertEquals(List.of("assignsubmission", "file"), List.of(parts[2], parts[3]));
        }
    }

    @Test
    @DisplayName("makes no package of what no platform has named, and says so")
    void unknown() throws Exception {
        handIn(Student.of("ann"), TestStatus.PASSED, TestStatus.FAILED);
        Path folders = Files.createDirectories(folder.resolve("in/ann")).getParent();
        assertTrue(assertThrows(UnusableDataException.class, () -> feedback(Optional.of(folders)))
                .getMessage().contains("no file names in Canvas or Moodle format"));
    }

    @Test
    @DisplayName("has a folder for every id that a platform can think of")
    void folders() {
        FolderNames names = new FolderNames();
        assertEquals("ann@example.org", names.of("ann@example.org"));
        assertEquals("ANN@example.org-2", names.of("ANN@example.org"));
        assertEquals("_con", names.of("con"));
        assertEquals("__x", names.of("../x").replace("._", "_"));
        assertEquals("_", names.of(""));
    }

    @Test
    void isThinOnlyIfMostFailuresHaveNeitherAReasonNorAHint() throws Exception {
        publicMessage = "An assertion failed in this test.";
        handIn(Student.of("ann"), TestStatus.FAILED, TestStatus.PASSED);
        hasHints = false;
        handIn(Student.of("bo"), TestStatus.FAILED, TestStatus.PASSED);
        assertFalse(feedback(Optional.empty()).isThin());
        handIn(Student.of("cy"), TestStatus.FAILED, TestStatus.PASSED);
        assertTrue(feedback(Optional.empty()).isThin());
    }

    @Test
    void returnsNoTextUnderTheNameOfAPdf() throws Exception {
        handIn(new Student("12", "leeann", ""), TestStatus.PASSED, TestStatus.FAILED);
        handIn(new Student("13", "bergbo", ""), TestStatus.PASSED, TestStatus.FAILED);
        Path download = folder.resolve("submissions.zip");
        new Bundle().add("leeann_12_901_design.pdf", "").add("bergbo_13_902_raft.jar", "").writeZip(download, "");
        var files = unzipped(feedback(Optional.of(download)).files().items().get(ClassFeedback.CANVAS).bytes());
        assertEquals(List.of("bergbo_13_902_raft.jar"), List.copyOf(files.keySet()));
        assertTrue(unzipped(files.firstEntry().getValue()).containsKey("report.html"));
    }
}
