package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.HelpOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code assay publish}: what is handed out. Each thing that can be published is a command of its own. */
@Command(
        name = "publish",
        sortOptions = false,
        description = {
            "Writes what other people get: handouts, students' programs, packages for platforms.",
            "Nothing that is written has hidden tests, their seeds or solutions in it, unless its help says so."
        },
        synopsisSubcommandLabel = "COMMAND")
public final class PublishCommand implements Runnable {
    @Mixin
    private HelpOption help;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to publish: "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
