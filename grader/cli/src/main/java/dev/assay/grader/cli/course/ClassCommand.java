package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import picocli.CommandLine.Command;

/** {@code assay class}: everything that instructors do with a whole class. */
@Command(
        name = "class",
        description = {
            "Grades a whole class and keeps its gradebook.",
            "Grades are kept in a store: a file, or a PostgreSQL server. What has a grade there is not graded again."
        },
        subcommands = {
            ClassInitCommand.class,
            ClassImportCommand.class,
            ClassGradeCommand.class,
            ClassStatusCommand.class,
            ClassExportCommand.class,
            ClassReportCommand.class,
            ClassFeedbackCommand.class,
            ClassQuestionsCommand.class,
            ClassRegradeCommand.class,
            ClassDisputeCommand.class,
            ClassCorrectCommand.class,
            ClassPointsCommand.class,
            ClassLinkCommand.class,
            ClassSeparateCommand.class,
            ClassWithdrawCommand.class,
            ClassRetimeCommand.class,
            ClassDropCommand.class,
            ClassEraseCommand.class,
            ClassUndoCommand.class,
            ClassHistoryCommand.class
        },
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
public final class ClassCommand extends AssayCommand {
    @Override
    public Integer call() {
        throw usage("say what to do: " + String.join(", ", spec.subcommands().keySet()));
    }
}
