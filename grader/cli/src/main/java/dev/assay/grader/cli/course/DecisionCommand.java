package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** A command that records a decision for the operating system's user, and prints its effect on the final grades. */
abstract class DecisionCommand extends LabCommand {
    @Mixin
    StoreOption store;

    abstract Recorded decide(Decisions decisions);

    /** Prints the actions, and returns the exit code. */
    int confirm(Recorded recorded) {
        recorded.actions()
                .forEach(
                        one -> print("%s (`assay class undo %d` reverts this)".formatted(one.summary(), one.number())));
        return ExitCode.HOLDS;
    }

    final void print(String text) {
        terminal.out().println(PrintableText.line(text, Integer.MAX_VALUE));
    }

    @Override
    public final Integer call() throws IOException {
        try (Gradebook grades = store.openExisting()) {
            Recorded recorded = decide(new Decisions(grades, store.installedLabs(), System.getProperty("user.name")));
            int exitCode = confirm(recorded);
            recorded.notes().forEach(note -> store.say(Hints.added(note.topic(), note.text())));
            new EffectLines(recorded.effect(), false).all().forEach(store::say);
            return exitCode;
        }
    }
}
