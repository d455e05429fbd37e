package dev.assay.grader.cli.support;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.input.lab.Installation;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * What every command has: {@code --help}, the layout of its help, a terminal and the installation. {@link #call}
 * returns an {@link ExitCode}.
 */
@Command(
        sortOptions = false,
        descriptionHeading = "%n",
        parameterListHeading = "%nArguments:%n",
        optionListHeading = "%nOptions:%n",
        commandListHeading = "%nCommands:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:Success.", ExitCode.USAGE_HELP, ExitCode.ERROR_HELP},
        footerHeading = "%nExamples:%n")
public abstract class AssayCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    protected Terminal terminal;

    /** Throws {@link IllegalStateException} if Assay has not been built. */
    protected Supplier<Installation> installation;

    protected Processes processes;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            order = 100,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    /** Gives the command its surroundings; called once, before it runs. */
    public final void connect(Terminal terminal, Supplier<Installation> installation, Processes processes) {
        this.terminal = terminal;
        this.installation = installation;
        this.processes = processes;
    }

    /** The exception that ends the command with this message and {@link ExitCode#USAGE}. */
    protected final ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
