package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class undo}: reverts an action. */
@Command(
        name = "undo",
        description = {
            "Undo a manual change.",
            "It undoes `withdraw`, `retime`, `link`, `separate`, `drop`, `points`, `correct` or `update --accept`.",
            "The history keeps both the original action and the undo."
        },
        footer = {"  assay class undo 3 --reason \"It was the wrong student.\""})
final class ClassUndoCommand extends DecisionCommand {
    @Parameters(paramLabel = "ACTION", description = "The action's number, as listed by `assay class history`.")
    private long number;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "The reason for the change, shown by `assay class history`.")
    private String reason = "It was a mistake.";

    @Override
    Recorded decide(Decisions decisions) {
        return decisions.undo(number, reason);
    }
}
