package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.course.calculate.ProblemReference;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code assay class}: everything that instructors do with a whole class. */
@Command(
        name = "class",
        description = {
            "Grade a whole class and manage its gradebook.",
            "Results are kept in the grade database, which is a file or a PostgreSQL database. A submission that"
                    + " already has a score there is not graded again."
        },
        subcommands = {
            ClassInitCommand.class,
            ClassRepositoriesCommand.class,
            ClassUpdateCommand.class,
            ClassExplainCommand.class,
            ClassExportCommand.class,
            ClassStatusCommand.class,
            ClassReportCommand.class,
            ClassFeedbackCommand.class,
            ClassQuestionsCommand.class,
            ClassExamCommand.class,
            ClassAnswersCommand.class,
            ClassRegradeCommand.class,
            ClassDisputeCommand.class,
            ClassCorrectCommand.class,
            ClassPublishMarksCommand.class,
            ClassInviteCommand.class,
            ClassTokenCommand.class,
            ClassLinkCommand.class,
            ClassSeparateCommand.class,
            ClassWithdrawCommand.class,
            ClassRetimeCommand.class,
            ClassDropCommand.class,
            ClassEraseCommand.class,
            ClassUndoCommand.class,
            ClassHistoryCommand.class,
            ClassCheckCommand.class
        },
        footer = {
            "  assay class init --time-zone Europe/Berlin --lab \"raft-election=2026-10-09 23:59\"",
            "  assay class update",
            "  assay class explain student-1",
            "  assay class export --lab raft-election --format csv"
        })
public final class ClassCommand extends AssayCommand {
    /** The headings of the help, each with the names of its commands. */
    public static final List<Map.Entry<String, List<String>>> GROUPS = List.of(
            Map.entry("An ordinary term", List.of("init", "update", "status", "explain", "publish-marks", "export")),
            Map.entry("Changing a grade", List.of("correct", "retime", "withdraw", "dispute", "regrade", "history", "undo")),
            Map.entry("Students and accounts", List.of("repositories", "invite", "token", "link", "separate", "drop", "erase")),
            Map.entry("Reports and checks", List.of("report", "feedback", "questions", "exam", "answers", "check")));

    /** The manual's page on problems. Only this package may use the gradebook, which student projects lack. */
    public static String problemsPage() {
        return ProblemReference.markdown();
    }

    @Override
    public Integer call() {
        throw usage("missing subcommand; choose one of: " + String.join(", ", spec.subcommands().keySet()));
    }
}
