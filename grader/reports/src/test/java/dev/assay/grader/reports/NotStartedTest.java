package dev.assay.grader.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Observations;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.SampleOutcomes;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.UnwrittenCode;
import dev.assay.grader.core.stub.Stub;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.SampleLab;
import dev.assay.grader.reports.format.ReportFormat;
import dev.assay.grader.sandbox.examine.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How reports present unwritten code, and which failures they call the same. */
class NotStartedTest {
    private static final Stub RULES = new Stub("sample.Rules", "match", "sample/Rules.java", 7, Stub.Kind.THROWS);
    private static final Stub GATE = new Stub("sample.Gate", "respond", "sample/Gate.java", 15, Stub.Kind.THROWS);
    private static final Stub TIMER = new Stub("sample.Gate", "timer", "sample/Gate.java", 20, Stub.Kind.EMPTY_METHOD);
    private static final String THREW = "Your code threw UnsupportedOperationException.";

    private static Outcome failed(String id, String message, Stub... stubs) {
        List<String> ids = List.of(stubs).stream().map(Stub::id).toList();
        return new Outcome(
                id,
                Outcome.Status.FAILED,
                "API",
                message,
                "",
                0,
                0,
                1,
                5,
                "",
                Optional.empty(),
                "",
                "",
                Observations.NONE.reaching(ids));
    }

    private static Scorecard card(Outcome... outcomes) {
        return SampleOutcomes.SCORER.graded(
                SampleOutcomes.SUBMISSION,
                List.of(),
                List.of(),
                new UnwrittenCode(List.of(RULES, GATE, TIMER), true),
                SampleOutcomes.outcomes(outcomes));
    }

    private static Scorecard halfFinished() {
        return card(
                failed("P1", THREW, TIMER, GATE),
                failed("A1", THREW, RULES),
                Outcome.skipped("A2", "A1"),
                failed("B1", "Off by one."));
    }

    private static String text(ReportFormat format, Scorecard card) {
        byte[] bytes =
                format.bytes(new ReportContent(card, List.of(), Map.of(), Audience.STUDENT, "", Optional.empty()));
        assertEquals(List.of(), Formats.problems(format, bytes));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    @DisplayName("the bug comes first, even in a hidden test, and stopped and waiting tests fold into one list")
    void terminal() {
        String report = TerminalCard.render(halfFinished(), TerminalCard.Style.DEFAULT, List.of(), Map.of());
        assertTrue(report.contains("""
                Not started
                3 tests need code that you have not written yet. These methods are left:
                    Rules.match
                    Gate.respond
                """), report);
        assertTrue(report.contains("Start with B1. Then write Rules.match."), report);
        assertFalse(report.contains("P1") || report.contains("A2"), report);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"JSON", "CLASSROOM50"})
    @DisplayName("each format names the bug and the unwritten methods, and not the stubs' exception")
    void formats(ReportFormat format) {
        String report = text(format, halfFinished());
        assertTrue(report.contains("Off by one.") && report.contains("Not started"), report);
        assertTrue(report.contains("Rules.match") && report.contains("Gate.respond"), report);
        assertFalse(report.contains(THREW), report);
    }

    @Test
    @DisplayName("score.json keeps the messages, and can be read back")
    void json() {
        String json = text(ReportFormat.JSON, halfFinished());
        assertTrue(json.contains(THREW), json);
        assertEquals(halfFinished(), ScoreJson.read(json.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    @DisplayName("without a bug, the report names the next method")
    void next() {
        Scorecard card = card(failed("P1", THREW, GATE), failed("A1", THREW, RULES));
        String advice = "Next, write Rules.match (sample/Rules.java:7).";
        assertEquals(Optional.of(advice), Advice.of(card));
        assertTrue(FeedbackText.of(card, GradeSummary.NONE, "report.html").contains(advice));
    }

    @Test
    @DisplayName("a test that ran through a stub is still a failure, but comes after those that did not")
    void ranThrough() {
        Scorecard card = card(failed("P1", "No leader.", TIMER), failed("B1", "Off by one."));
        assertEquals(
                List.of("B1", "P1"),
                Failures.of(card).stream().map(TestScore::id).toList());
        assertEquals(Optional.empty(), NotStarted.of(card));
        assertTrue(text(ReportFormat.MARKDOWN, card).contains("This test ran Gate.timer, which still has a TODO"));
    }

    @Test
    @DisplayName("standard feedback does not depend on which stub a hidden test reached")
    void hidden() {
        for (LabManifest.Test test : SampleLab.MANIFEST.tests()) {
            if (test.isHidden()) {
                Scorecard seen = Audience.STUDENT.of(card(failed(test.id(), THREW, RULES)), SampleLab.MANIFEST);
                assertEquals(Audience.STUDENT.of(card(failed(test.id(), THREW, GATE)), SampleLab.MANIFEST), seen);
                assertEquals(
                        test.feedback() != LabManifest.Feedback.SCORE,
                        seen.tests().stream().anyMatch(TestScore::notStarted));
            }
        }
    }

    @Test
    @DisplayName("equal messages are the same failure only if they name a line, to which annotations are attached")
    void places() {
        String located = "S0 threw java.lang.NullPointerException at sample/Solution.java:12.";
        Scorecard card = card(failed("P1", located), failed("A1", located), failed("B1", THREW), failed("B2", THREW));
        String report = TerminalCard.render(card, TerminalCard.Style.DEFAULT, List.of(), Map.of());
        assertTrue(report.contains("Same failure as P1.") && !report.contains("Same failure as B1."), report);
        assertTrue(new String(
                        GitHubAnnotations.bytes(
                                new ReportContent(card, List.of(), Map.of(), Audience.STUDENT, "", Optional.empty())),
                        StandardCharsets.UTF_8)
                .startsWith("::error file=sample/Solution.java,line=12,"));
    }
}
