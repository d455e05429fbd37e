package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.reports.FeedbackText;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.ScoreJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Comments and summaries name every test that lost points, even if they must be cut. */
class LostPointsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void everyTestIsNamedWithItsPoints(int wordsPerMessage) {
        Scorecard card = card("wrong ".repeat(wordsPerMessage));
        String comment = CommitComment.of("<!-- marker -->", card, Audience.STUDENT, "noon");
        String summary = FeedbackText.shortened(FeedbackText.withoutAttachments(card, GradeSummary.NONE), card, 32_000);

        for (String text : List.of(comment, summary)) {
            IntStream.range(0, 50).forEach(i -> assertTrue(text.contains("A" + i + ": Sum (0 / 2)"), "A" + i));
            assertTrue(text.length() < 65_536 && text.contains(wordsPerMessage == 1 ? "wrong 48" : "too long"));
            assertFalse(text.contains("./assay") || text.contains("docs/"));
        }
    }

    private static Scorecard card(String message) {
        String tests = IntStream.range(0, 50)
                .mapToObj(i -> """
                {"id": "A%d", "part": "A", "title": "Sum", "visibility": "hidden", "status": "%s", "score": 0, "max": 200,
                 "schedules": 1, "schedule": null, "line": null, "needs": [], "message": "%s"}
                """.formatted(i, i == 49 ? "skipped" : "failed", message + i))
                .collect(Collectors.joining(","));
        return ScoreJson.read("""
                {"lab": {"id": "a", "title": "A", "version": "1", "digest": "", "runtime": "standard"},
                 "grader": {"version": "", "jdk": ""}, "submission": {"files": []}, "status": "graded", "score": 0, "max": 10000,
                 "parts": [], "diagnostics": [], "refusals": [], "tests": [%s]}
                """.formatted(tests).getBytes(StandardCharsets.UTF_8));
    }
}
