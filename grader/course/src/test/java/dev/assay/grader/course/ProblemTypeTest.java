package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Decision;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every rule that withholds a grade or adds a note, in its {@link ProblemScenarios scenario}. */
@Tag("slow")
class ProblemTypeTest {
    @TempDir
    private Path folder;

    private FakeCourse course;
    private ProblemScenarios scenarios;

    @BeforeEach
    void prepare() throws Exception {
        course = new FakeCourse(folder);
        scenarios = new ProblemScenarios(course);
        scenarios.prepare();
    }

    @AfterEach
    void close() {
        course.close();
    }

    private Term term() {
        return Term.of(Fixtures.ledger(course.store), List.of(FakeCourse.LAB));
    }

    static Stream<String> causes() {
        return Stream.concat(
                ProblemReason.all().stream().map(ProblemReason::name),
                ProblemScenarios.FURTHER_CAUSES.keySet().stream().sorted());
    }

    /** Plays the scenario of a reason or further cause, and returns its reason. */
    private ProblemReason cause(String name) throws Exception {
        if (ProblemScenarios.FURTHER_CAUSES.containsKey(name)) {
            scenarios.furtherCause(name);
            return ProblemScenarios.FURTHER_CAUSES.get(name);
        }
        ProblemReason type = ProblemReason.all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        scenarios.cause(type);
        return type;
    }

    private List<Problem> problems(ProblemReason type) {
        return term().problems().stream()
                .filter(problem -> problem.type() == type)
                .toList();
    }

    @Test
    void theUnchangedCourseHasNoProblem() throws Exception {
        scenarios.update();
        assertEquals(List.of(), term().problems());
        assertEquals("{ada=100, bo=60}", course.grades());
    }

    @Test
    void gradingTheCoursesOwnRosterByCommandLeavesNothingBehind() throws Exception {
        scenarios.update();
        String roster = Files.readString(folder.resolve("roster.csv"));
        course.write("roster.csv", roster + "\nbo,full,2020-10-08 22:00");
        course.grade("roster.csv");
        assertEquals(List.of(), term().problems());
        assertEquals("{ada=100, bo=100}", course.grades());

        course.write("roster.csv", roster);
        scenarios.update();
        assertEquals(List.of(), term().problems());
        assertEquals("{ada=100, bo=60}", course.grades());

        int runs = course.store.readings().runs().size();
        scenarios.update();
        assertEquals(runs, course.store.readings().runs().size());
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aScenarioHasItsProblemUntilThatIsAccepted(String name) throws Exception {
        ProblemReason type = cause(name);
        List<Problem> found = problems(type);
        assertFalse(found.isEmpty(), course::warnings);
        OneStudentTest.assertEachStudentSeesTheWholeTerm(Fixtures.ledger(course.store));
        if (found.getFirst().isBlocking()) {
            Term term = term();
            assertTrue(
                    term.marks().stream()
                            .filter(term::isWithheld)
                            .anyMatch(mark -> term.problemsOf(mark).stream().anyMatch(found::contains)),
                    "it withholds a grade");
        }
        if (type.isAcceptable()) {
            found.forEach(problem -> course.decide(problem.acceptance()));
            assertEquals(List.of(), problems(type));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CHANGED_SECTION", "UNMOVED_SECTION", "SET_ON_OTHER_SCALE", "LEFTOVER_ATTEMPT", "LOWERED_GRADE"})
    void aProblemAndItsAcceptanceSurviveARename(String name) throws Exception {
        ProblemReason type = cause(name);
        List<Problem> before = problems(type);
        course.write(
                "course.json",
                Files.readString(folder.resolve("course.json"))
                        .replace("\"kv\"", "\"one\"")
                        .replaceFirst("\"one\": \\{", "$0\"lab\": \"kv\", \"formerly\": \"kv\", "));
        course.update();
        assertEquals(List.of("one"), problems(type).stream().map(Problem::labId).toList());
        before.forEach(problem -> course.decide(problem.acceptance()));
        assertEquals(List.of(), problems(type));
    }

    @ParameterizedTest
    @CsvSource({"partial, 2020-10-09 22:00, 1", "full, 2020-10-09 22:00, 0", "partial, 2020-10-20 22:00, 0"})
    void anUnsupportedCallInAnotherAttemptIsAProblemIfItMayHaveCostPoints(String draft, String time, int count)
            throws Exception {
        scenarios.failAfter(draft, time);
        List<Problem> found = problems(DoubtReason.UNSUPPORTED_CALL);
        assertEquals(count, found.size());
        found.forEach(problem -> course.decide(problem.acceptance()));
        assertEquals(List.of(), problems(DoubtReason.UNSUPPORTED_CALL));
    }

    /** The file has what earlier versions store when they accept each scenario's problem. Never regenerate it. */
    @ParameterizedTest
    @CsvFileSource(resources = "released-acceptances.csv")
    void aReleasedAcceptanceStaysValid(String name, String evidence) throws Exception {
        ProblemReason type = cause(name);
        List<Problem> before = problems(type);
        course.decide(new Decision.Accept("a problem", List.of(evidence.split(" ", -1))));
        // That scenario's download also lacks a student, which is another cause.
        int otherCauses = name.equals("WORKSHEET_MISMATCH") ? 1 : 0;
        assertTrue(before.size() > otherCauses);
        assertEquals(otherCauses, problems(type).size());
    }
}
