package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.update.Gradebook;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
final class ClassUndoCommand extends LabCommand {
    @Parameters(paramLabel = "ACTION", description = "The action's number, as listed by `assay class history`.")
    private long number;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "The reason for the change, shown by `assay class history`.")
    private String reason = "It was a mistake.";

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.openExisting()) {
            Entry action = grades.ledger().entries().stream()
                    .filter(one -> one.number() == number)
                    .findFirst()
                    .orElseThrow(() -> usage(
                            "action %d does not exist or was already undone; `assay class history` lists the actions"
                                    .formatted(number)));
            if (action.decision() instanceof Decision.Erased) {
                throw usage("erased data cannot be restored; grade the student's submissions again");
            }
            if (action.decision() instanceof Decision.Disputed) {
                throw usage("action %d only records a dispute, and has changed no grade".formatted(number));
            }
            GradeEffect effect = new GradeEffect(store, grades);
            long undo = grades.history().add(new Decision.Undo(number), reason.strip());
            ReasonOption.confirm(terminal, undo, "undone: " + ClassHistoryCommand.describe(action.decision()));
            effect.print();
        }
        return ExitCode.HOLDS;
    }
}
