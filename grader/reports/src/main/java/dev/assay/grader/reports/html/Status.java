package dev.assay.grader.reports.html;

import dev.assay.grader.core.score.Scorecard.TestScore;
import java.util.Set;

/**
 * How the end of a test is shown: by a sign, a word and a colour, so that none of them is needed to understand it.
 *
 * @param sign a character
 * @param word what stands beside it, or is read out
 * @param style the class that gives it a colour
 */
record Status(String sign, String word, String style) {
    static final Status STOPPED = new Status("○", "stopped early", "skipped");
    /** The status of a test in a report in which staff have set the points of the tests with these ids. */
    static Status of(TestScore test, Set<String> corrected) {
        if (!corrected.contains(test.id())) {
            return of(test);
        }
        return test.score() == test.max()
                ? new Status("✓", "corrected", "passed")
                : new Status("✗", "corrected", "failed");
    }

    static Status of(TestScore test) {
        if (test.notStarted()) {
            return new Status("○", "not started", "skipped");
        }
        return switch (test.status()) {
            case PASSED -> new Status("✓", "passed", "passed");
            case FAILED -> new Status("✗", "failed", "failed");
            case SPENT -> new Status("✗", "over budget", "failed");
            case SKIPPED -> new Status("○", test.isNotCounted() ? "not counted" : "not run", "skipped");
            case UNGRADED -> new Status("–", "not graded", "skipped");
        };
    }

    /** The sign alone; its word must stand elsewhere. */
    Element signOnly() {
        return Element.of("span", "sign " + style).with("aria-hidden", "true").text(sign);
    }

    /** Sign and word. */
    Element signAndWord() {
        return Element.of("span", "status " + style)
                .add(Element.of("span", "sign").with("aria-hidden", "true").text(sign))
                .text(" " + word);
    }
}
