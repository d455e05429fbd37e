package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.Action;
import dev.assay.grader.course.ClassStore;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class undo}: reverts an action. */
@Command(
        name = "undo",
        description = {
            "Undo `withdraw`, `retime`, `link`, `separate`, `drop` or `points`.",
            "The history keeps both the original action and the undo."
        },
        footer = {"  assay class undo 3 --reason \"It was the wrong student.\""})
final class ClassUndoCommand extends AssayCommand {
    @Parameters(paramLabel = "ACTION", description = "The action's number, as listed by `assay class history`.")
    private long number;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            Action action = grades.ledger().actions().stream()
                    .filter(one -> one.number() == number)
                    .findFirst()
                    .orElseThrow(() -> usage(
                            "action %d does not exist or was already undone; `assay class history` lists the actions"
                                    .formatted(number)));
            if (action.kind() == Action.Kind.ERASE) {
                throw usage("erased data cannot be restored; grade the student's submissions again");
            }
            long undo = grades.history().add(Action.of(Action.Kind.UNDO, "", Long.toString(number), reason.text()));
            ReasonOption.confirm(terminal, undo, "undone: " + ClassHistoryCommand.describe(action));
        }
        return ExitCode.HOLDS;
    }
}
