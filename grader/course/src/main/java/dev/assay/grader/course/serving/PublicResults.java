package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.PartScore;
import dev.assay.grader.core.score.Scorecard.TestScore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Reduces a scorecard to what its student may see while the daily limit hides the rest. */
final class PublicResults {
    private PublicResults() {}

    /**
     * The public tests that need no hidden test, with their own sums. It is built from the fields that are known to be
     * safe. The progress in steps, the failure to start with and the causes are left out, because hidden tests decide them.
     */
    static Scorecard of(Scorecard whole) {
        List<TestScore> tests = independent(whole.tests()).stream()
                .map(PublicResults::withoutContext)
                .toList();
        List<PartScore> parts = new ArrayList<>();
        for (PartScore part : whole.parts()) {
            List<TestScore> own =
                    tests.stream().filter(test -> test.part().equals(part.id())).toList();
            if (!own.isEmpty()) {
                parts.add(new PartScore(part.id(), part.title(), sum(own, TestScore::score), sum(own, TestScore::max)));
            }
        }
        return new Scorecard(
                whole.lab(),
                whole.grader(),
                whole.submission(),
                whole.status(),
                sum(tests, TestScore::score),
                sum(tests, TestScore::max),
                parts,
                tests,
                whole.diagnostics(),
                whole.refusals(),
                List.of(),
                List.of(),
                List.of());
    }

    /** A test that needs a hidden one, even indirectly, is skipped if that one fails. */
    private static Collection<TestScore> independent(List<TestScore> all) {
        Map<String, TestScore> kept = new LinkedHashMap<>();
        all.stream().filter(test -> !test.isHidden()).forEach(test -> kept.put(test.id(), test));
        boolean hasShrunk = true;
        while (hasShrunk) {
            hasShrunk = kept.values().removeIf(test -> !kept.keySet().containsAll(test.needs()));
        }
        return kept.values();
    }

    private static TestScore withoutContext(TestScore test) {
        return new TestScore(
                test.id(),
                test.part(),
                test.title(),
                false,
                test.status(),
                test.score(),
                test.max(),
                test.schedules(),
                test.schedule(),
                test.rule(),
                test.message(),
                test.file(),
                test.line(),
                test.hint(),
                test.trace(),
                test.needs());
    }

    private static int sum(List<TestScore> tests, ToIntFunction<TestScore> points) {
        return tests.stream().mapToInt(points).sum();
    }
}
