package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.AssayCommand;
import picocli.CommandLine.Command;

/** {@code assay publish}: what is handed out. Each thing that can be published is a command of its own. */
@Command(
        name = "publish",
        description = {
            "Writes what other people get: handouts, students' programs, packages for platforms.",
            "Nothing that is written has hidden tests, their seeds or solutions in it, unless its help says so."
        },
        subcommands = {
            StudentsCommand.class,
            PublishHandoutsCommand.class,
            PublishProgramCommand.class,
            GradescopeCommand.class,
            PrairieLearnCommand.class,
            Classroom50Command.class
        })
public final class PublishCommand extends AssayCommand {
    @Override
    public Integer call() {
        throw usage("say what to publish: "
                + String.join(", ", spec.subcommands().keySet()));
    }
}
