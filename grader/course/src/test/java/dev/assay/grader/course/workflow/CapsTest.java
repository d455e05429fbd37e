package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Caps in the course file. A script has a letter for each of the tests A1, A2, C1 and C2, which are worth 25 points
 * each: Passed, Failed, Skipped, violates the Rule M1, breaks a coDe rule, stopped at a Limit, or Not run after such
 * stops. After a slash, it has the letters for the lab's second version.
 */
@Tag("slow")
class CapsTest {
    private static final List<String> TESTS = List.of("A1", "A2", "C1", "C2");
    private static final String PART = "{'part': 'C', 'max': 40}";
    private static final String EXAM = "{'item': 'exam', 'below': 10, 'max': 60}";
    private static final String RUBRIC = ", 'testPoints': 80, 'rubric': 'rubric.csv', 'items': {'Exam': {'max': 20%s}}";

    private CourseFixture course;
    private String rows = "student,path,submitted_at\n";

    @BeforeEach
    void prepare(@TempDir Path folder) {
        course = new CourseFixture(folder, CapsTest::score);
        course.manifest = new LabManifest(
                "kv",
                "Key/value",
                "1",
                "contract",
                "kv",
                "kv.Solution",
                "contract.Solution",
                0,
                1,
                List.of(
                        new LabManifest.Part("A", "", 50_00),
                        new LabManifest.Part("C", "", 50_00),
                        new LabManifest.Part("Z", "", 0)),
                Stream.concat(TESTS.stream(), Stream.of("Z1"))
                        .map(CapsTest::test)
                        .toList(),
                List.of(),
                new Guidance(
                        List.of(new Guidance.Rule("M1", "", List.of()), new Guidance.Rule("A2", "", List.of())),
                        List.of(),
                        List.of()));
    }

    /** Students learn of C2 only whether it has failed. */
    private static LabManifest.Test test(String id) {
        return new LabManifest.Test(
                id,
                id.substring(0, 1),
                id,
                LabManifest.Visibility.HIDDEN,
                id.equals("Z1") ? 0 : 25_00,
                1,
                "",
                id.equals("C2") ? LabManifest.Feedback.SCORE : LabManifest.Feedback.RULE,
                List.of(),
                "T#" + id);
    }

    private static String score(SubmittedSources sources, int labVersion) {
        String script = Scripts.scriptOf(sources);
        if (!script.matches("[A-Z/]+")) {
            return Scripts.score(sources, labVersion);
        }
        String letters = labVersion == 1 ? script.substring(0, 4) : script.substring(script.length() - 4);
        List<String> tests = new ArrayList<>();
        for (int i = 0; i < TESTS.size(); i++) {
            char letter = letters.charAt(i);
            String status = switch (letter) {
                case 'P' -> "passed";
                case 'S' -> "skipped";
                case 'L', 'N' -> "spent";
                default -> "failed";
            };
            String rule = switch (letter) {
                case 'P', 'S' -> "null";
                case 'R' -> "'M1'";
                case 'D' -> "'code-rule'";
                case 'L', 'N' -> "'CPU_TIME'";
                default -> "'assertion'";
            };
            tests.add("""
                    {'id': '%s', 'part': '%<.1s', 'title': '', 'visibility': 'hidden', 'status': '%s', 'score': %d,
                     'max': 2500, 'schedules': 1, 'schedule': null, 'line': null, 'message': '%s', 'needs': [],
                     'rule': %s}""".formatted(
                    TESTS.get(i), status, letter == 'P' ? 2500 : 0, letter == 'N' ? Outcome.NOT_RUN : "No.", rule));
        }
        return """
                {'lab': {'id': 'kv', 'title': '', 'version': '1', 'digest': ''}, 'grader': {'version': '', 'jdk': ''},
                 'submission': {'files': []}, 'status': 'graded', 'score': %d, 'max': 10000, 'parts': [],
                 'tests': [%s], 'diagnostics': [], 'refusals': []}""".formatted(2500 * letters.replaceAll("[^P]", "").length(), String.join(",", tests))
                .replace('\'', '"');
    }

    private void configure(String caps, String courseFields, String labFields) throws IOException {
        course.configure(courseFields, ", 'submissions': 'list.csv', 'caps': [%s] %s".formatted(caps, labFields));
    }

    private void submit(String student, String script, int hoursLate) throws IOException {
        rows += Scripts.uploads(
                course,
                student,
                List.of(new Scripts.Version(script, CourseFixture.DUE.plusSeconds(3600L * hoursLate), false)));
        course.write("list.csv", rows);
    }

    private void expect(String grades) throws Exception {
        course.update();
        assertEquals(grades, course.exportedByStudent().toString(), this::output);
    }

    private void acceptAll() throws Exception {
        course.updateAndAccept(course.term().problems().stream()
                .filter(Problem::isBlocking)
                .map(Problem::id)
                .toArray(String[]::new));
    }

    private String output() {
        return String.join("\n", course.output);
    }

    private Mark mark() {
        return course.term().marks("kv").getFirst();
    }

    private String feedback(String student) throws IOException {
        return Files.readString(course.folder.resolve("feedback/kv/students/" + student + "/feedback.txt"))
                .replaceAll("\\s+", " ");
    }

    private void correct(Optional<String> test, int points) {
        try (Gradebook book = course.open()) {
            book.correct(
                    "kv",
                    book.ledger().counted("kv", "ada").getLast(),
                    test,
                    Optional.of(points),
                    Optional.empty(),
                    "Appeal.");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'part': 'C', 'max': 40}                             | PPPF | 40
            {'part': 'C', 'max': 40}                             | PFPP | 75
            {'part': 'C', 'max': 40}                             | PFPS | 50
            {'part': 'C', 'max': 40}                             | PFFF | 25
            {'test': 'A2', 'max': 60}                            | PFPP | 60
            {'test': 'A2', 'max': 60}                            | FPPP | 75
            {'rule': 'M1', 'max': 0}                             | PPRP | 0
            {'rule': 'M1', 'max': 0}                             | PPFP | 75
            {'rule': 'A2', 'max': 30}                            | PDPP | 30
            {'rule': 'A2', 'max': 30}                            | PFPP | 75
            {'test': 'C1', 'max': 60}, {'rule': 'M1', 'max': 55} | PPRP | 55
            """)
    void onlyANamedFailureTriggersACap(String caps, String script, String grade) throws Exception {
        configure(caps, "", "");
        submit("ada", script, -1);
        expect("{ada=%s}".formatted(grade));
    }

    @Test
    void aCapFollowsThePenaltyAndTheRubricAndPrecedesExtraCreditAndASetGrade() throws Exception {
        configure(
                "{'part': 'C', 'max': 70}",
                "'students': {'cy': {'extraCredit': {'kv': 5}}, 'di': {'grade': {'kv': {'points': 90, 'reason': 'Ill.'}}}},",
                RUBRIC.formatted(""));
        course.write("rubric.csv", "student,Exam\nada,20\nbo,20\ncy,20\ndi,20\n");
        submit("ada", "PPPF", 1);
        submit("bo", "PPPF", 30);
        submit("cy", "PPPF", -1);
        submit("di", "PPPF", -1);

        expect("{ada=70, bo=68, cy=75, di=90}");
        assertEquals(
                "cap: 70, because test C2 of part C failed -> 70 (course.json, labs.kv.caps)",
                mark().steps().getLast().describe());
        assertTrue(feedback("ada").contains("Capped at 70 points, because test C2 of part C failed."));
        assertFalse(feedback("bo").contains("Capped"));
    }

    @Test
    void onlyAnEnteredValueBelowTheThresholdTriggersACap() throws Exception {
        configure(EXAM, "", RUBRIC.formatted(", 'optional': true"));
        course.write("rubric.csv", "student,Exam\nada,9.99\nbo,10\ncy,\n");
        for (String student : List.of("ada", "bo", "cy", "di")) {
            submit(student, "PPPP", -1);
        }
        expect("{ada=60, bo=90, cy=80, di=80}");

        course.write("rubric.csv", "student,Exam\nada,9.99\nbo,10\ncy,0\n");
        expect("{ada=60, bo=90, cy=60, di=80}");
        assertTrue(output().contains("it is capped at 60 as the points for exam are below 10"), this::output);
    }

    @Test
    void workThatDoesNotCompileKeepsItsManualPoints() throws Exception {
        configure("{'test': 'A1', 'max': 5}", "", RUBRIC.formatted(""));
        course.write("rubric.csv", "student,Exam\nada,20\n");
        submit("ada", "broken", -1);
        expect("{ada=withheld}");
        acceptAll();
        expect("{ada=20}");
    }

    @Test
    void theBestAttemptIsTheOneWithTheHighestGradeUnderTheCaps() throws Exception {
        configure(PART, "", "");
        submit("ada", "FFPP", -2);
        submit("ada", "PPPF", -1);

        expect("{ada=50}");
        assertTrue(feedback("ada").contains("does not count, because a cap limits its grade to 40 points."));
        assertTrue(mark().steps().stream()
                .map(Step::describe)
                .anyMatch(line -> line.startsWith("cap of another attempt: 40, because test C2")));
    }

    @Test
    void manualPointsUseUpTheRoomUnderACap() throws Exception {
        configure("{'part': 'C', 'max': 55}", "", RUBRIC.formatted(""));
        course.write("rubric.csv", "student,Exam\nada,20\nbo,0\n");
        for (String student : List.of("ada", "bo")) {
            submit(student, "FFPP", -2);
            submit(student, "PPPF", -1);
        }
        expect("{ada=60, bo=55}");
    }

    @Test
    void onlyACorrectionToFullPointsLiftsACap() throws Exception {
        configure(PART, "", "");
        submit("ada", "FPPF", -1);
        expect("{ada=40}");
        correct(Optional.of("C2"), 24_00);
        expect("{ada=40}");
        correct(Optional.of("C2"), 25_00);
        expect("{ada=75}");
        correct(Optional.of("C2"), 0);
        expect("{ada=40}");
        correct(Optional.empty(), 55_00);
        expect("{ada=40}");
        correct(Optional.empty(), 100_00);
        expect("{ada=100}");
    }

    @Test
    void aDoubtMattersOnlyIfItChangesTheCappedGrade() throws Exception {
        configure("{'test': 'C2', 'max': 40}", "", "");
        submit("ada", "PLPF", -1);
        submit("bo", "PPPL", -1);
        submit("cy", "PPLN", -1);

        expect("{ada=40, bo=withheld, cy=withheld}");
        assertTrue(output().contains("(40 now, up to 100)"), this::output);
        acceptAll();
        expect("{ada=40, bo=40, cy=50}");
    }

    @Test
    void aRegradeThatTriggersACapIsAFallAlthoughTheScoreStays() throws Exception {
        configure("{'rule': 'M1', 'max': 40}", "", "");
        submit("ada", "PPPF/PPPR", -1);
        expect("{ada=75}");

        course.labVersion = 2;
        expect("{ada=withheld}");
        assertTrue(output().contains("C2 violates another rule] (40 now, up to 75)"), this::output);
    }

    @ParameterizedTest
    @CsvSource({"PPPP/PPPF, 100, 100", "PPPF/PPFF, 75, 60", "PPPF/PPPR, 75, 60"})
    void aKeptScoreKeepsItsOwnCap(String script, int kept, String grade) throws Exception {
        configure("{'part': 'C', 'max': 60}, {'rule': 'M1', 'max': 40}", "", "");
        submit("ada", script, -1);
        expect("{ada=%s}".formatted(grade));
        course.labVersion = 2;
        expect("{ada=withheld}");

        try (Gradebook book = course.open()) {
            book.keep("kv", book.ledger().counted("kv", "ada").getLast(), 100 * kept, "Kept.");
        }
        expect("{ada=%s}".formatted(grade));
    }

    @Test
    void workThatDoesNotCompileIsNoWayAroundACap() throws Exception {
        course.write("rubric.csv", "student,item,points\nada,Exam,20\n");
        configure("{'part': 'C', 'max': 10}", "", RUBRIC.formatted(""));
        submit("ada", "broken", -2);
        submit("ada", "PPPF", -1);

        expect("{ada=10}");
    }

    @Test
    void aNewOrLowerCapIsAFallAndIsReportedAsItsCause() throws Exception {
        configure("", "", "");
        submit("ada", "PPPF", -1);
        submit("bo", "PPPP", -1);
        expect("{ada=75, bo=100}");

        configure(PART, "", "");
        expect("{ada=withheld, bo=100}");
        assertTrue(
                output().contains("from 75 to 40, because it is capped at 40 as test C2 of part C failed"
                        + " (course.json, labs.kv.caps)."),
                this::output);
        acceptAll();
        expect("{ada=40, bo=100}");

        configure(PART.replace("40", "30"), "", "");
        expect("{ada=withheld, bo=100}");
        configure("", "", "");
        expect("{ada=75, bo=100}");
        assertTrue(output().contains("because the cap no longer applies"), this::output);
    }

    @Test
    void feedbackNamesARuleOnlyIfTheTestShowsIt() throws Exception {
        configure("{'rule': 'M1', 'max': 40}", "", "");
        submit("ada", "PPPR", -1);
        submit("bo", "PPRP", -1);

        expect("{ada=40, bo=40}");
        assertEquals("Capped at 40 points, because your code violated a required rule.", mark().remark());
        assertTrue(feedback("ada").contains(mark().remark()));
        assertFalse(feedback("ada").contains("M1"));
        assertTrue(feedback("bo").contains("Test C1 found a violation of the rule M1, which has a cap of 40 points."));
    }

    @ParameterizedTest
    @CsvSource({"part, B", "part, Z", "test, C3", "test, Z1", "rule, M2", "rule, C1"})
    void anUnknownOrDisabledNameWithholdsTheLab(String field, String name) throws Exception {
        configure("{'%s': '%s', 'max': 40}".formatted(field, name), "", "");
        submit("ada", "PPPP", -1);

        expect("{ada=withheld}");
        assertTrue(output().contains("the %s \"%s\" is unknown or disabled".formatted(field, name)), this::output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'max': 40}                              | exactly one of
            {'part': 'C', 'test': 'C1', 'max': 40}   | exactly one of
            {'part': 'C'}                            | max
            {'part': 'C', 'max': 101}                | at most maxPoints
            {'part': 'C', 'below': 5, 'max': 40}     | below
            {'item': 'exam', 'max': 40}              | below
            {'item': 'exam', 'below': 0, 'max': 40}  | more than the item's min
            {'item': 'exam', 'below': 21, 'max': 40} | at most its max
            {'item': 'quiz', 'below': 5, 'max': 40}  | an item that the lab's items declare
            """)
    void anInvalidCapIsRefused(String cap, String message) throws Exception {
        configure(cap, "", RUBRIC.formatted(""));
        String refusal =
                assertThrows(UnusableDataException.class, course::update).getMessage();
        assertTrue(refusal.contains("caps") && refusal.contains(message), refusal);
    }
}
