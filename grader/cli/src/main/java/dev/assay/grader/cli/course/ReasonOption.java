package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import picocli.CommandLine.Option;

/** {@code --reason}, which every change to a store's history needs. */
final class ReasonOption {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "The reason for the change, shown by `assay class history`.")
    private String reason;

    String text() {
        return Decisions.checked(reason);
    }
}
