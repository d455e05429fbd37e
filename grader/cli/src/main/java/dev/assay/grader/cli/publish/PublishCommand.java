package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.AssayCommand;
import picocli.CommandLine.Command;

/** {@code assay publish}: what is handed out. Each thing that can be published is a command of its own. */
@Command(
        name = "publish",
        description = {
            "Package labs for students, for the web, or for a grading platform.",
            "The output contains no hidden tests, hidden seeds or solutions, unless the help of the subcommand says"
                    + " so."
        },
        subcommands = {
            StudentsCommand.class,
            PracticeCommand.class,
            PublishHandoutsCommand.class,
            PublishProgramCommand.class,
            GitHubCommand.class,
            GradescopeCommand.class,
            PrairieLearnCommand.class,
            Classroom50Command.class
        },
        footer = {
            "  assay publish students raft-election --out packages",
            "  assay publish gradescope raft-election --out autograders"
        })
public final class PublishCommand extends AssayCommand {
    @Override
    public Integer call() {
        throw usage("missing subcommand; choose one of: "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
