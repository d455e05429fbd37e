package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.input.intake.SubmittedSources;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes PrairieLearn's results.json, at most 1 MB. What cannot be graded is {@code gradable: false}, with what is
 * wrong as format errors, and costs the student no attempt. So is a submission with an undecodable source.
 */
public final class PrairieLearn {
    private static final int SCORE_DIGITS = 4;
    private static final int MOST_ERRORS = 50;

    private PrairieLearn() {}

    public static byte[] bytes(ReportContent content) {
        Scorecard card = content.card();
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            return notGradable(Finding.of(card));
        }
        List<Finding> undecodable = card.diagnostics().stream()
                .filter(one -> one.message().equals(SubmittedSources.UNDECODABLE))
                .map(Finding::of)
                .toList();
        if (!undecodable.isEmpty()) {
            // The lost characters may cost points. A free attempt must reveal nothing, not even whether the score is full.
            return notGradable(undecodable);
        }
        List<TestScore> tests =
                card.tests().stream().filter(test -> !test.isStretchGoal()).toList();
        Json result = new Json()
                .put("gradable", true)
                .put("score", share(card))
                .put("message", Sentences.passed(card))
                .put("output", output(card))
                .put("tests", tests, test -> test(content, test));
        return PlatformResult.bytes(result, "output", "message");
    }

    private static byte[] notGradable(List<Finding> reasons) {
        Json errors = new Json()
                .put("gradable", false)
                .putTexts("format_errors", reasons.stream().limit(MOST_ERRORS).map(Finding::textWithPlace).toList());
        return PlatformResult.bytes(errors, "format_errors");
    }

    private static String output(Scorecard card) {
        return Stream.concat(Finding.ofSources(card).stream().map(Finding::textWithPlace), Stream.of(advice(card)))
                .filter(paragraph -> !paragraph.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    private static String advice(Scorecard card) {
        String advice = Advice.of(card).orElse("");
        return NotStarted.of(card)
                .map(work -> advice + "\n\n" + NotStarted.TITLE + ". " + work.text())
                .orElse(Advice.start(card).filter(TestScore::isHidden).isPresent() ? advice : "");
    }

    private static BigDecimal share(Scorecard card) {
        return card.max() == 0
                ? BigDecimal.ZERO
                : BigDecimal.valueOf(card.score())
                        .divide(BigDecimal.valueOf(card.max()), SCORE_DIGITS, RoundingMode.DOWN);
    }

    private static Json test(ReportContent content, TestScore test) {
        String part = content.card().parts().stream()
                .filter(one -> one.id().equals(test.part()))
                .findFirst()
                .map(Scorecard.PartScore::title)
                .orElse("");
        return new Json()
                .put("name", Sentences.name(test))
                .put("description", Sentences.line(part))
                .put("points", BigDecimal.valueOf(test.score(), 2))
                .put("max_points", BigDecimal.valueOf(test.max(), 2))
                .put("message", Sentences.verdict(test))
                .put("output", String.join("\n", Sentences.details(test)) + Sentences.steps(content, test));
    }
}
