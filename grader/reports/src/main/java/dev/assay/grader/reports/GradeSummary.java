package dev.assay.grader.reports;

import java.util.List;
import java.util.Set;

/**
 * What a course adds to the test results in a report.
 *
 * @param remarks a sentence or more each, for example about lateness
 * @param corrected the ids of the tests whose points in the scorecard are those that staff have given
 */
public record GradeSummary(Headline headline, List<String> remarks, Set<String> corrected) {
    /** For a report on the tests alone. */
    public static final GradeSummary NONE = ofTests(List.of());

    /** Copies the collections. */
    public GradeSummary {
        remarks = List.copyOf(remarks);
        corrected = Set.copyOf(corrected);
    }

    /** For a report with remarks, but without a final grade. */
    public static GradeSummary ofTests(List<String> remarks) {
        return new GradeSummary(new Headline.TestScore(), remarks, Set.of());
    }

    /** What the report calls the total of its scorecard. */
    public String scoreLabel() {
        return corrected.isEmpty() ? "Test score" : "Corrected test score";
    }
}
