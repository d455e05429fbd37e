package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.Action;
import dev.assay.grader.course.ClassStore;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class undo}: reverts an action. */
@Command(
        name = "undo",
        sortOptions = false,
        description = {
            "Reverts a withdrawal, a new time, a link, a drop or manual points. The history keeps both entries."
        },
        footerHeading = "%nExample:%n",
        footer = {"  assay class undo 3 --reason \"It was the wrong student.\""})
final class ClassUndoCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    @SuppressWarnings("UnusedVariable") // read by picocli
    private HelpOption help;

    @Parameters(paramLabel = "ACTION", description = "The action's number in `assay class history`.")
    private long number;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    ClassUndoCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            Action action = grades.ledger().actions().stream()
                    .filter(one -> one.number() == number)
                    .findFirst()
                    .orElseThrow(() -> store.usage(
                            "there is no action %d that is in force; `assay class history` lists the actions"
                                    .formatted(number)));
            if (action.kind() == Action.Kind.ERASE) {
                throw store.usage("erased data cannot be restored; grade the student's submissions again");
            }
            long undo = grades.history().add(Action.of(Action.Kind.UNDO, "", Long.toString(number), reason.text()));
            ReasonOption.confirm(terminal, undo, "undone: " + ClassHistoryCommand.describe(action));
        }
        return ExitCode.HOLDS;
    }
}
