package dev.assay.grader.cli.student;

import dev.assay.grader.admit.AllowedPage;
import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import picocli.CommandLine.Command;

/** {@code assay allowed}: what student code may use. */
@Command(
        name = "allowed",
        description = {
            "List the parts of the JDK that your code may use.",
            "The list is printed as Markdown. It also suggests replacements for features that are not allowed."
        },
        footer = "  assay allowed",
        exitCodeList = {"0:The list was printed.", ExitCode.USAGE_HELP, ExitCode.ERROR_HELP})
public final class AllowedCommand extends AssayCommand {
    @Override
    public Integer call() {
        terminal.out().print(AllowedPage.markdown());
        return ExitCode.HOLDS;
    }
}
