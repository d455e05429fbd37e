package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.course.update.EarlierScores;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows forbidden calls and lowered scores through regrades and decisions. Ada starts with 100 points. */
@ParameterizedClass
@MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
@Tag("slow")
class StandardRuntimeProblemsTest {
    private static final String PASSES = "-";
    private static final String FAILS = "assertion";

    @Parameter
    String place;

    private FakeCourse course;
    private ProblemScenarios scenarios;

    @BeforeEach
    void prepare(@TempDir Path folder) throws Exception {
        course = FakeCourse.in(folder, place);
        scenarios = new ProblemScenarios(course);
        scenarios.prepare();
        regrade(PASSES, PASSES, PASSES);
    }

    @AfterEach
    void close() {
        course.close();
    }

    @Test
    void aFallStaysOpenThroughFurtherRegradesAndEndsWhenTheScoreRecovers() throws Exception {
        regrade(PASSES, FAILS, PASSES);
        regrade(PASSES, FAILS, PASSES);
        regrade(FAILS, PASSES, PASSES);
        assertEquals(
                List.of("ada (Ada Quill) [100 -> 80: A1 passed -> failed] (80 now, up to 100)"),
                cases(DoubtReason.LOWERED_SCORE));
        assertEquals(List.of(10_000), pointsToKeep());

        regrade(PASSES, PASSES, PASSES);
        assertEquals(List.of(), cases(DoubtReason.LOWERED_SCORE));
    }

    @Test
    void aFallAfterAnAcceptedOneIsMeasuredFromTheAcceptedScore() throws Exception {
        regrade(FAILS, PASSES, PASSES);
        course.accept(DoubtReason.LOWERED_SCORE);
        regrade(FAILS, PASSES, PASSES);
        assertEquals(List.of(), cases(DoubtReason.LOWERED_SCORE));

        regrade(FAILS, PASSES, FAILS);
        assertEquals(List.of(8_000), pointsToKeep());
    }

    @Test
    void theIdOfAFallNamesItsScores() throws Exception {
        regrade(FAILS, PASSES, PASSES);
        Problem seen = course.term().problems().stream()
                .filter(problem -> problem.type() == DoubtReason.LOWERED_SCORE)
                .findFirst()
                .orElseThrow();
        Problem.Case fall = seen.cases().getFirst();
        Problem.Case larger = new Problem.Case(
                fall.studentId(), fall.description().replace("-> 80", "-> 20"), fall.evidence(), fall.labs());

        assertNotEquals(
                seen.id(), new Problem(seen.type(), seen.labId(), List.of(larger), seen.students(), false, false).id());
    }

    @Test
    void theSameFallIsNewAfterTheScoreHasRecovered() throws Exception {
        regrade(FAILS, PASSES, PASSES);
        course.accept(DoubtReason.LOWERED_SCORE);
        regrade(PASSES, PASSES, PASSES);
        regrade(FAILS, PASSES, PASSES);

        assertEquals(List.of(10_000), pointsToKeep());
    }

    @Test
    void anAcceptanceDoesNotCoverANewFallOfAScoreThatWasRestored() throws Exception {
        scenarios.regradeWith("first", last(), PASSES, PASSES, PASSES);
        regrade(FAILS, PASSES, PASSES);
        course.accept(DoubtReason.LOWERED_SCORE);
        scenarios.regradeWith("first", last(), PASSES, PASSES, PASSES);

        regrade(FAILS, FAILS, PASSES);

        assertEquals(1, cases(DoubtReason.LOWERED_SCORE).size());
    }

    @Test
    void aNewFallIsWithheldEvenIfAnotherStudentHasTheLowerScoreFirst() throws Exception {
        List<Submission> team = twoStudentsWithTheSameSources();
        Submission ada = team.getFirst();
        scenarios.regradeWith("first", ada, PASSES, PASSES, PASSES);
        scenarios.regradeWith("third", team.getLast(), FAILS, FAILS, PASSES);
        scenarios.regradeWith("second", ada, FAILS, PASSES, PASSES);
        course.accept(DoubtReason.LOWERED_SCORE);
        scenarios.regradeWith("first", ada, PASSES, PASSES, PASSES);

        scenarios.regradeWith("third", ada, FAILS, FAILS, PASSES);

        assertTrue(cases(DoubtReason.LOWERED_SCORE).stream()
                .anyMatch(one -> one.startsWith("ada (Ada Quill) [100 -> 40")));
    }

    @Test
    void oneAcceptanceSettlesAFallThatTeammatesShare() throws Exception {
        List<Submission> team = twoStudentsWithTheSameSources();
        team.forEach(one -> scenarios.regradeWith("first", one, PASSES, PASSES, PASSES));
        team.forEach(one -> scenarios.regradeWith("second", one, FAILS, PASSES, PASSES));
        assertEquals(List.of(10_000, 10_000), pointsToKeep());

        course.accept(DoubtReason.LOWERED_SCORE);
        assertEquals(List.of(), cases(DoubtReason.LOWERED_SCORE));

        team.forEach(one -> scenarios.regradeWith("third", one, FAILS, FAILS, PASSES));
        assertEquals(List.of(8_000, 8_000), pointsToKeep());
    }

    @Test
    void keepingTheEarlierScoreEndsTheFallUntilThatIsUndone() throws Exception {
        regrade(PASSES, FAILS, PASSES);
        long kept =
                course.book.keep("kv", course.book.ledger().counted("kv", "ada").getLast(), 10_000, "Kept.");
        assertEquals(List.of(), cases(DoubtReason.LOWERED_SCORE));

        course.decide(new Decision.Undo(kept));
        assertEquals(1, cases(DoubtReason.LOWERED_SCORE).size());
    }

    @Test
    void keepingAScoreDoesNotAcceptTheExitThatLoweredIt() throws Exception {
        regrade("EXIT", PASSES, PASSES);
        regrade("EXIT", FAILS, PASSES);

        course.book.keep("kv", course.book.ledger().counted("kv", "ada").getLast(), 8_000, "Kept.");

        assertEquals(1, cases(DoubtReason.FORBIDDEN_CALL).size());
    }

    @Test
    void aFallAlsoConcernsATeammateWhoGetsTheSameSourcesLater() throws Exception {
        regrade(FAILS, PASSES, PASSES);
        scenarios.roster("ada,full,2020-10-09 22:00\nbo,full,2020-10-09 22:00");

        scenarios.regradeInStandardRuntime("bo", FAILS, PASSES, PASSES);

        assertEquals(List.of(10_000, 10_000), pointsToKeep());
    }

    @Test
    void keepingScoresNeverUndoesAnAcceptedFall() throws Exception {
        regrade(FAILS, PASSES, PASSES);
        scenarios.regradeInStandardRuntime("bo", PASSES, FAILS, FAILS);

        assertEquals(List.of(10_000, 6_000), pointsToKeep());

        course.accept(DoubtReason.LOWERED_SCORE);
        assertEquals(List.of(), pointsToKeep());

        regrade(FAILS, FAILS, PASSES);
        assertEquals(List.of(8_000), pointsToKeep());
    }

    @Test
    void theUpdateNamesTheTestsBehindAFall() throws Exception {
        scenarios.update();
        scenarios.regradeInStandardRuntime(last(), PASSES, FAILS, PASSES);

        String printed = String.join("\n", course.update(false));

        assertTrue(printed.contains("In the regrade: A2 passed -> failed."), printed);
    }

    @Test
    void anAcceptedForbiddenCallStaysAcceptedWhenOtherTestsReachIt() throws Exception {
        regrade("FORBIDDEN", PASSES, PASSES);
        course.accept(DoubtReason.FORBIDDEN_CALL);

        regrade(PASSES, "EXIT", PASSES);

        assertEquals(List.of(), cases(DoubtReason.FORBIDDEN_CALL));
    }

    @Test
    void anUncountedAttemptMattersOnlyIfItsRefusedTestsWouldRaiseTheGrade() throws Exception {
        scenarios.roster("ada,full,2020-10-08 22:00\nada,partial,2020-10-09 22:00");
        scenarios.regradeInStandardRuntime(
                course.book.ledger().counted("kv", "ada").getFirst().stored(), FAILS, PASSES, PASSES);

        scenarios.regradeInStandardRuntime(last(), "FORBIDDEN", PASSES, FAILS);
        assertEquals(List.of(), cases(DoubtReason.FORBIDDEN_CALL));

        scenarios.regradeInStandardRuntime(last(), "FORBIDDEN", PASSES, "EXIT");
        assertTrue(cases(DoubtReason.FORBIDDEN_CALL).getFirst().contains("in the uncounted submission"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FORBIDDEN", "EXIT", Scorecard.UNSUPPORTED_CALL})
    void aSpareCopyThatWasStoppedByACallMayBeTheBetterVersion(String rule) throws Exception {
        scenarios.spareCopyInStandardRuntime(List.of(PASSES, PASSES, FAILS), List.of(PASSES, rule, rule));

        assertEquals(
                List.of(
                        "bo [old/ has lost points to a forbidden or unsupported call, and may be correct] (60 now, up to 100)"),
                cases(DoubtReason.DOUBTFUL_COPY));
    }

    @Test
    void aSpareCopyDoesNotMatterIfItsRefusedTestsCannotRaiseTheGrade() throws Exception {
        scenarios.spareCopyInStandardRuntime(List.of(PASSES, PASSES, FAILS), List.of("FORBIDDEN", FAILS, PASSES));

        assertEquals(List.of(), cases(DoubtReason.DOUBTFUL_COPY));
    }

    @Test
    void aForbiddenCallInBothVersionsIsOneProblem() throws Exception {
        List<String> rules = List.of(PASSES, PASSES, "FORBIDDEN");
        scenarios.spareCopyInStandardRuntime(rules, rules);

        assertEquals(List.of(), cases(DoubtReason.DOUBTFUL_COPY));
        assertEquals(1, cases(DoubtReason.FORBIDDEN_CALL).size());
    }

    @Test
    void aSpareCopyIsDoubtfulIfItFailsTheSameTestsForAnotherClass() throws Exception {
        List<String> rules = List.of(PASSES, PASSES, "FORBIDDEN");
        scenarios.spareCopyInStandardRuntime(rules, rules);
        Submission own = course.book.ledger().counted("kv", "bo").getLast().stored();
        scenarios.refuseClass(own, "java.util.prefs.Preferences");

        scenarios.refuseClass(Submission.ofCopy(own, "old"), "java.util.zip.ZipFile");

        assertEquals(1, cases(DoubtReason.DOUBTFUL_COPY).size());
    }

    @Test
    void anExitInTheGradedCodeDoesNotHideAForbiddenCallInASpareCopy() throws Exception {
        scenarios.spareCopyInStandardRuntime(List.of(PASSES, PASSES, "EXIT"), List.of(PASSES, PASSES, "FORBIDDEN"));

        assertEquals(1, cases(DoubtReason.DOUBTFUL_COPY).size());
    }

    @Test
    void theUpgradeWithholdsNoGradeForAForbiddenCallInASpareCopy() throws Exception {
        scenarios.spareCopyInStandardRuntime(List.of(PASSES, PASSES, FAILS), List.of(PASSES, PASSES, "FORBIDDEN"));

        course.store.history().record("", Waiver.CHECKS_OF_SOURCES.setting(), "1 2 3");

        assertEquals(List.of(), cases(DoubtReason.DOUBTFUL_COPY));
    }

    private void regrade(String... rules) throws Exception {
        scenarios.regradeInStandardRuntime("ada", rules);
    }

    private List<Submission> twoStudentsWithTheSameSources() throws Exception {
        scenarios.roster("ada,full,2020-10-09 22:00\nbo,full,2020-10-09 22:00");
        scenarios.update();
        return List.of(
                last(), course.book.ledger().counted("kv", "bo").getLast().stored());
    }

    private Submission last() {
        return course.book.ledger().counted("kv", "ada").getLast().stored();
    }

    private List<Integer> pointsToKeep() {
        return List.copyOf(
                new EarlierScores(course.book).offered("kv", course.term()).values());
    }

    private List<String> cases(ProblemReason type) {
        return course.term().problems().stream()
                .filter(problem -> problem.type() == type)
                .flatMap(problem -> problem.cases().stream())
                .map(Problem.Case::description)
                .toList();
    }
}
