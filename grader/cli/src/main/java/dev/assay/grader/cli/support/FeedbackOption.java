package dev.assay.grader.cli.support;

import dev.assay.grader.score.FeedbackLevel;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code --feedback}, for the commands that grade for students or package a grader. */
public final class FeedbackOption {
    @Option(
            names = "--feedback",
            paramLabel = "LEVEL",
            description = "What students see of failed hidden tests: standard (rule, statement and hint; the default)"
                    + " or full (also values, line and drawing, which student code can use to reveal hidden input).")
    private FeedbackLevel level = FeedbackLevel.STANDARD;

    public FeedbackLevel level() {
        return level;
    }

    /** The options that give {@code assay grade} this level. */
    public List<String> gradeOptions() {
        return level == FeedbackLevel.FULL ? List.of("--feedback", "full") : List.of();
    }
}
