package dev.assay.grader.cli.student;

import dev.assay.grader.admit.AllowedPage;
import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import picocli.CommandLine.Command;

/** {@code assay allowed}: what student code may use. */
@Command(
        name = "allowed",
        description = "Prints what student code may use of the JDK, and what to use instead of the rest, as Markdown.",
        footer = "  assay allowed > docs/reference/what-you-may-use.md")
public final class AllowedCommand extends AssayCommand {
    @Override
    public Integer call() {
        terminal.out().print(AllowedPage.markdown());
        return ExitCode.HOLDS;
    }
}
