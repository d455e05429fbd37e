package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.Installation;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code assay class}: everything that instructors do with a whole class. */
@Command(
        name = "class",
        sortOptions = false,
        description = {
            "Grades a whole class and keeps its gradebook.",
            "Grades are kept in a store: a file, or a PostgreSQL server. What has a grade there is not graded again."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  assay class init --time-zone Europe/Berlin --lab \"raft-election=2026-10-09 23:59\"",
            "  assay class grade --lab raft-election --submissions handed-in",
            "  assay class status --lab raft-election",
            "  assay class export --lab raft-election --format csv",
            "  assay class report --lab raft-election",
            "  assay class feedback --lab raft-election --submissions submissions.zip",
            "  assay class questions --lab raft-election",
            "  assay class correct alice --lab raft-election --points 80 --reason \"Shown in the oral exam.\""
        })
public final class ClassCommand implements Runnable {
    @Mixin
    private HelpOption help;

    @Spec
    private CommandSpec spec;

    public static CommandLine withSubcommands(Terminal terminal, Supplier<Installation> stage) {
        return new CommandLine(new ClassCommand())
                .addSubcommand(new ClassInitCommand(terminal, stage))
                .addSubcommand(new ClassImportCommand(terminal))
                .addSubcommand(new ClassGradeCommand(terminal, stage))
                .addSubcommand(new ClassStatusCommand(terminal))
                .addSubcommand(new ClassExportCommand(terminal))
                .addSubcommand(new ClassReportCommand(terminal, stage))
                .addSubcommand(new ClassFeedbackCommand(terminal, stage))
                .addSubcommand(new ClassQuestionsCommand(terminal, stage))
                .addSubcommand(new ClassRegradeCommand(terminal, stage))
                .addSubcommand(new ClassDisputeCommand(terminal, stage))
                .addSubcommand(new ClassCorrectCommand(terminal))
                .addSubcommand(new ClassPointsCommand(terminal))
                .addSubcommand(new ClassLinkCommand(terminal))
                .addSubcommand(new ClassSeparateCommand(terminal))
                .addSubcommand(new ClassWithdrawCommand(terminal))
                .addSubcommand(new ClassRetimeCommand(terminal))
                .addSubcommand(new ClassDropCommand(terminal))
                .addSubcommand(new ClassEraseCommand(terminal))
                .addSubcommand(new ClassUndoCommand(terminal))
                .addSubcommand(new ClassHistoryCommand(terminal));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "say what to do: " + String.join(", ", spec.subcommands().keySet()));
    }
}
