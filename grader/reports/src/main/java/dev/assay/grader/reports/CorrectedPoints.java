package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.PartScore;
import dev.assay.grader.core.score.Scorecard.TestScore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Puts the points that staff have given for single tests into a scorecard, for display only. */
public final class CorrectedPoints {
    private CorrectedPoints() {}

    /**
     * The scorecard with other points for some tests, and with the sums that follow. No test's status changes.
     *
     * @param points hundredths of a point on the scorecard's scale, by the test's id
     */
    public static Scorecard in(Scorecard card, Map<String, Integer> points) {
        List<PartScore> parts = new ArrayList<>();
        int total = card.score();
        for (PartScore part : card.parts()) {
            int change = card.tests().stream()
                    .filter(test -> test.part().equals(part.id()))
                    .mapToInt(test -> points.getOrDefault(test.id(), test.score()) - test.score())
                    .sum();
            parts.add(new PartScore(part.id(), part.title(), part.score() + change, part.max()));
            total += change;
        }
        List<TestScore> tests = card.tests().stream()
                .map(test -> withScore(test, points.getOrDefault(test.id(), test.score())))
                .toList();
        return new Scorecard(
                card.lab(),
                card.grader(),
                card.submission(),
                card.status(),
                total,
                card.max(),
                parts,
                tests,
                card.diagnostics(),
                card.refusals(),
                card.unwritten(),
                card.steps(),
                card.missedLines(),
                card.sensitiveUses(),
                card.isSelection());
    }

    private static TestScore withScore(TestScore test, int score) {
        return new TestScore(
                test.id(),
                test.part(),
                test.title(),
                test.isHidden(),
                test.status(),
                score,
                test.max(),
                test.schedules(),
                test.schedule(),
                test.rule(),
                test.message(),
                test.file(),
                test.line(),
                test.hint(),
                test.trace(),
                test.needs(),
                test.statement(),
                test.startHere(),
                test.notStarted(),
                test.stub(),
                test.measurement(),
                test.output(),
                test.cause());
    }
}
