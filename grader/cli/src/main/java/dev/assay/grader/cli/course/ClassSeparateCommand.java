package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class separate}: two ids belong to different students. */
@Command(
        name = "separate",
        description = {
            "Record that two accounts belong to different students.",
            "Use it when Assay has matched, or might match, two accounts because their names, email addresses or"
                    + " spellings are alike."
        },
        footer = "  assay class separate moodle:chat:12 student-1 --reason \"Two students have this name.\"",
        exitCodeList = {
            "0:The accounts are now separate.",
            "1:The accounts are still joined through other links.",
            ExitCode.USAGE_HELP,
            ExitCode.ERROR_HELP
        })
final class ClassSeparateCommand extends DecisionCommand {
    @Parameters(index = "0", paramLabel = "ONE", description = "One account, as shown in the warning about the match.")
    private String one;

    @Parameters(index = "1", paramLabel = "OTHER", description = "The other account.")
    private String other;

    @Mixin
    private ReasonOption reason;

    @Override
    Recorded decide(Decisions decisions) {
        return decisions.separate(one, other, reason.text());
    }

    @Override
    int confirm(Recorded recorded) {
        return recorded.notes().isEmpty() ? super.confirm(recorded) : ExitCode.DOES_NOT_HOLD;
    }
}
