package dev.assay.grader.reports;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes Gradescope's results.json. All text is plain ({@code text}), so nothing in it is ever markup. What is made for
 * instructors is hidden from students as a whole; what is made for students holds nothing that they may not see, so no
 * single test needs to be hidden, which would hide the total too.
 */
public final class GradescopeJson {
    private static final String TEXT = "text";

    private final ReportContent content;
    private final Scorecard card;
    private final String visibility;
    private final Map<String, Integer> partNumbers = new HashMap<>();
    private final Map<String, Integer> testNumbers = new HashMap<>();

    private GradescopeJson(ReportContent content) {
        this.content = content;
        card = content.card();
        visibility = content.audience() == Audience.INSTRUCTOR ? "hidden" : "visible";
    }

    public static byte[] bytes(ReportContent content) {
        return new GradescopeJson(content).write();
    }

    private byte[] write() {
        card.parts().forEach(part -> partNumbers.put(part.id(), partNumbers.size() + 1));
        List<Json> tests = new ArrayList<>(card.tests().stream().map(this::test).toList());
        content.afterDueDate().ifPresent(full -> tests.addAll(afterDueDate(full)));
        Json result = new Json()
                .put("score", BigDecimal.valueOf(card.score(), 2))
                .put("output", output())
                .put("output_format", TEXT)
                .put("test_output_format", TEXT)
                .put("test_name_format", TEXT)
                .put("visibility", visibility)
                .put("stdout_visibility", "hidden")
                .put("extra_data", new Json()
                        .put("assay", new Json()
                                .put("schema", ScoreJson.SCHEMA)
                                .put("submission", card.submission().digest())
                                .put("lab", card.lab().digest())
                                .put("grader", card.grader().version())))
                .put("tests", tests, test -> test);
        return PlatformResult.bytes(result, "output");
    }

    /** One more entry, without points, for each hidden failure. */
    private static List<Json> afterDueDate(ReportContent full) {
        return Failures.of(full.card()).stream()
                .filter(TestScore::isHidden)
                .map(test -> new Json()
                        .put("name", Sentences.name(test) + " (details)")
                        .put("output", Sentences.whole(test) + Sentences.steps(full, test))
                        .put("visibility", "after_due_date"))
                .toList();
    }

    private String output() {
        List<String> lines = new ArrayList<>();
        lines.add("%s: %s".formatted(Sentences.line(card.lab().title()), Sentences.total(card)));
        if (card.status() == Scorecard.Status.GRADED) {
            lines.add(Sentences.passed(card));
            if (card.lab().canVary()) {
                lines.add(Advice.STANDARD_RUNTIME);
            }
            Advice.of(card).ifPresent(lines::add);
            NotStarted.of(card).ifPresent(work -> lines.add("\n" + NotStarted.TITLE + ". " + work.text()));
        }
        // Failed tests speak for themselves below.
        Finding.ofSources(card).forEach(finding -> lines.add("\n" + finding.textWithPlace()));
        return lines.stream().collect(Collectors.joining("\n"));
    }

    private Json test(TestScore test) {
        int number = testNumbers.merge(test.part(), 1, Integer::sum);
        Json json = new Json()
                .put("number", "%d.%d".formatted(partNumbers.getOrDefault(test.part(), 0), number))
                .put("name", Sentences.name(test) + (test.isStretchGoal() ? " (stretch goal, no points)" : ""));
        if (test.max() > 0) {
            json.put("score", BigDecimal.valueOf(test.score(), 2)).put("max_score", BigDecimal.valueOf(test.max(), 2));
        }
        // Without points and without a status, Gradescope shows a test as neither passed nor failed.
        if (test.status() == TestStatus.PASSED || !test.isStretchGoal()) {
            json.put("status", test.status() == TestStatus.PASSED ? "passed" : "failed");
        }
        return json.put("output", Sentences.whole(test) + Sentences.steps(content, test))
                .putTexts("tags", List.of(
                        "part:" + Sentences.line(test.part()),
                        test.isHidden() ? "hidden" : "public",
                        test.status().word()))
                .put("visibility", visibility);
    }
}
