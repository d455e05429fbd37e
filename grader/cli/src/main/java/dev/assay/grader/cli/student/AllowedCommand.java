package dev.assay.grader.cli.student;

import dev.assay.grader.admit.AllowedPage;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code assay allowed}: what student code may use. */
@Command(
        name = "allowed",
        description = "Prints what student code may use of the JDK, and what to use instead of the rest, as Markdown.",
        footerHeading = "%nExample:%n",
        footer = "  assay allowed > docs/reference/what-you-may-use.md")
public final class AllowedCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private HelpOption help;

    public AllowedCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out().print(AllowedPage.markdown());
        return ExitCode.HOLDS;
    }
}
